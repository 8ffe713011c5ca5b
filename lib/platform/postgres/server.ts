import { type ChildProcess, spawn } from "node:child_process"
import { closeSync, existsSync, openSync, readFileSync, readlinkSync, realpathSync } from "node:fs"
import { chown, mkdtemp, readdir, readFile, rename, rm } from "node:fs/promises"
import path from "node:path"
import { setTimeout as pause } from "node:timers/promises"
import { Client } from "pg"
import { englishDetail } from "../operator-language"
import { CONNECT_TIMEOUT, connect } from "./connection"
import { chooseInstallation } from "./installation"
import { LauncherError } from "./launcher-error"
import { majorOf, type Place, urlOf } from "./place"
import { isOtherProgram } from "./process-name"

export type ServerOptions = {
  /** Extra server settings, e.g. for tests. */
  readonly settings?: Readonly<Record<string, string>>
}

const run = (file: string, args: string[], owner: Place["owner"], cwd: string, log: string): ChildProcess => {
  const out = openSync(log, "a", 0o600)
  // A separate session: Ctrl-C in a terminal must not stop the database before the app.
  const env = { LC_ALL: "C", TZ: "UTC", PATH: "/usr/bin:/bin" } as unknown as NodeJS.ProcessEnv
  const child = spawn(file, args, { ...owner, cwd, detached: true, stdio: ["ignore", out, out], env })
  closeSync(out)
  return child
}

async function tail(log: string): Promise<string> {
  const text = await readFile(log, "utf8").catch(() => "")
  return text.trim().split("\n").slice(-8).join("\n")
}

/** The pid of the server running on this cluster, or null. */
export function runningPid(place: Place): number | null {
  try {
    const pid = Number(readFileSync(path.join(place.cluster, "postmaster.pid"), "utf8").split("\n")[0])
    if (!Number.isInteger(pid) || pid <= 1) return null
    process.kill(pid, 0)
    // A pid file can outlive its server, and the pid can be reused by another process.
    if (!existsSync("/proc/self/cwd")) return isOtherProgram(pid) ? null : pid
    return readlinkSync(`/proc/${pid}/cwd`) === realpathSync(place.cluster) ? pid : null
  } catch {
    return null
  }
}

/**
 * A killed server leaves lock files with its pid. Another program may get that number, or in a new container a thread of
 * this launcher, and PostgreSQL would take it for a server that still runs.
 */
async function removeFalseLocks(place: Place): Promise<void> {
  for (const file of [path.join(place.cluster, "postmaster.pid"), path.join(place.sockets, ".s.PGSQL.5432.lock")]) {
    const pid = Number.parseInt(await readFile(file, "utf8").catch(() => ""), 10)
    if (existsSync(`/proc/self/task/${pid}`) || (pid > 0 && isOtherProgram(pid))) await rm(file, { force: true })
  }
}

async function initialise(place: Place, initdb: string): Promise<void> {
  const files = await readdir(place.cluster)
  if (files.includes("PG_VERSION") && files.includes("global")) return
  if (files.length > 0) {
    throw new LauncherError(
      `${place.cluster} 不是有效的数据库目录，或者初始化未完成。确认无用后，请移走并重新启动。`,
      `${place.cluster} holds something that is no database, or a half-made one. Move it away and start again.`,
    )
  }
  const log = path.join(place.data, "initdb.log")
  // Created in a temporary folder and moved into place: of two simultaneous starts one wins, and a killed start leaves
  // nothing partial.
  const making = await mkdtemp(`${place.cluster}.making-`)
  try {
    if (place.owner) await chown(making, place.owner.uid, place.owner.gid)
    const args = ["-D", making, "-U", "huiwu", "-E", "UTF8", "--locale=C", "-A", "trust", "--no-instructions"]
    const child = run(initdb, args, place.owner, "/", log)
    const code = await new Promise<number | null>((resolve, reject) => {
      child.once("exit", resolve)
      child.once("error", reject)
    })
    if (code !== 0) {
      throw new LauncherError(
        `数据库初始化失败，见 ${log}：\n${await tail(log)}`,
        `The database could not be initialised, see ${log}.${englishDetail(`\n${await tail(log)}`)}`,
      )
    }
    await rename(making, place.cluster).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== "ENOTEMPTY" && error.code !== "EEXIST") throw error
    })
  } finally {
    await rm(making, { recursive: true, force: true })
  }
}

/** The folder of the programs for this cluster, which is created if there is none yet. */
async function preparedCluster(place: Place): Promise<string> {
  const { bin, major } = await chooseInstallation(place, majorOf(place))
  await initialise(place, path.join(bin, "initdb"))
  // A start at the same moment may have created the cluster with another version.
  return majorOf(place) === major ? bin : (await chooseInstallation(place, majorOf(place))).bin
}

/** "15.18" of "15.18 (Debian 15.18-0+deb12u1)". */
export async function serverVersion(client: Client): Promise<string> {
  const { rows } = await client.query<{ server_version: string }>("SHOW server_version")
  return rows[0]?.server_version.split(" ")[0] ?? "?"
}

/** Connects to the maintenance database. Returns the error when that fails. */
export const tryConnect = (url: string): Promise<Client | Error> =>
  connect(url, { connectionTimeoutMillis: CONNECT_TIMEOUT }).catch((error: Error) => error)

/**
 * Makes sure a server is running: uses an existing one (left by a killed launcher) or starts one. Returns a connection
 * to its maintenance database. Safe to call twice at once: PostgreSQL's pid file admits only one server, and the other
 * caller finds it.
 */
export async function ensureServer(place: Place, options: ServerOptions = {}): Promise<Client> {
  let bin = runningPid(place) ? null : await preparedCluster(place)
  const log = path.join(place.data, "postgres-start.log")
  const deadline = Date.now() + 60_000
  let child: ChildProcess | null = null
  let reason = "?"
  while (Date.now() < deadline) {
    if (!runningPid(place) && (!child || child.exitCode !== null || child.signalCode !== null)) {
      await removeFalseLocks(place)
      bin ??= await preparedCluster(place)
      child = run(path.join(bin, "postgres"), serverArguments(place, options), place.owner, "/", log)
      child.on("error", (error) => {
        reason = error.message
      })
      child.unref()
    }
    const got = await tryConnect(urlOf(place, "postgres"))
    if (got instanceof Client) return got
    reason = got.message
    await pause(100)
  }
  throw new LauncherError(
    `数据库未能在一分钟内启动（${reason}）。日志 ${log}：\n${await tail(log)}`,
    `The database did not start within a minute (${reason}). See ${log}.${englishDetail(`\n${await tail(log)}`)}`,
  )
}

function serverArguments(place: Place, options: ServerOptions): string[] {
  const settings = {
    listen_addresses: "",
    unix_socket_directories: place.sockets,
    unix_socket_permissions: "0700",
    max_connections: "100",
    timezone: "UTC",
    log_timezone: "UTC",
    // What an office stores fits in memory: a row found by its index costs as little as the next one of the table.
    seq_page_cost: "0.1",
    random_page_cost: "0.1",
    // Debian's build would load a compiler of 50 MB into a connection, for queries that take less time than compiling them.
    jit: "off",
    // Logs rotate weekly and do not grow further.
    logging_collector: "on",
    log_directory: "log",
    log_filename: "postgres-%a.log",
    log_truncate_on_rotation: "on",
    log_rotation_age: "1d",
    ...options.settings,
  }
  return ["-D", place.cluster, ...Object.entries(settings).flatMap(([name, value]) => ["-c", `${name}=${value}`])]
}

/** Stops the server cleanly (connections are closed, nothing is lost) and waits until it has ended. */
export async function stopServer(place: Place): Promise<void> {
  const pid = runningPid(place)
  if (!pid) return
  process.kill(pid, "SIGINT")
  for (let waited = 0; waited < 60_000; waited += 50) {
    if (runningPid(place) !== pid) return
    await pause(50)
  }
  process.kill(pid, "SIGQUIT")
}
