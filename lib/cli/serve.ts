import { type ChildProcess, spawn } from "node:child_process"
import { createServer } from "node:net"
import path from "node:path"
import { setTimeout as pause } from "node:timers/promises"
import { pathToFileURL } from "node:url"
import { readEnv } from "@/lib/platform/env"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { productRoot } from "@/lib/platform/root"
import { nextEnvOverrides } from "./env-file"
import { healthStatus, ownAddress, type Place } from "./listen"
import { sessionSecret } from "./secret"
import { ALLOCATOR, heapOptions } from "./server-memory"

export type Serve = Place & {
  readonly mode: "start" | "dev"
  readonly data: string
  readonly databaseUrl: string
  readonly extra?: Readonly<Record<string, string>>
  /** File descriptor for what it prints; the launcher's own output by default. */
  readonly output?: number
}

/** The public address: HUIWU_URL, or by default this machine's. */
export const publicAddress = ({ port, tls }: Pick<Place, "port" | "tls">): string =>
  (process.env.HUIWU_URL || process.env.NEXTAUTH_URL || `${tls ? "https" : "http"}://localhost:${port}`).replace(
    /\/+$/,
    "",
  )

/** Throws an explanation when another process already listens on the port. */
export async function portIsFree(port: number, host: string | undefined): Promise<void> {
  await new Promise<void>((resolve, reject) => {
    const probe = createServer()
    probe.once("error", (error: NodeJS.ErrnoException) => {
      const [zh, en] =
        error.code === "EADDRINUSE"
          ? ["已被占用", "is in use"]
          : [`无法使用（${error.code}）`, `cannot be used (${error.code})`]
      reject(
        new LauncherError(
          `端口 ${port} ${zh}，请使用 --port 更换。`,
          `Port ${port} ${en}; choose another with --port.`,
        ),
      )
    })
    probe.listen({ port, host }, () => probe.close(() => resolve()))
  })
}

/** Throws when people would have to open one of the Fetch standard's "bad ports". Behind a proxy any port will do. */
export async function refuseBlockedPort(place: Place): Promise<void> {
  if (URL.parse(publicAddress(place))?.port !== String(place.port)) return
  // Node has the standard's list, and checks it before connecting.
  const cause = await fetch(ownAddress(place), { method: "HEAD", signal: AbortSignal.timeout(1000) }).catch(
    (error: Error) => error.cause,
  )
  if (cause instanceof Error && cause.message === "bad port")
    throw new LauncherError(
      `端口 ${place.port} 保留给其他服务，浏览器会拒绝访问。请使用 --port 更换，如 3000 或 8080。`,
      `Port ${place.port} is reserved for another service, and browsers refuse to open it. Choose another with --port, such as 3000 or 8080.`,
    )
}

/**
 * Starts the web server as a child process in its own process group, so that Ctrl-C reaches only the launcher, which
 * stops everything in order.
 */
export function serve(input: Serve): ChildProcess {
  const address = publicAddress(input)
  const env = {
    ...(input.mode === "start" ? ALLOCATOR : {}),
    ...process.env,
    ...nextEnvOverrides(),
    DATABASE_URL: input.databaseUrl,
    DATABASE_OWNER_URL: undefined,
    NEXTAUTH_SECRET: sessionSecret(input.data),
    NEXTAUTH_URL: address,
    // The server must be able to tell a configured address from the default, which no phone can reach.
    HUIWU_URL: process.env.HUIWU_URL || process.env.NEXTAUTH_URL ? address : undefined,
    HUIWU_ROOT: productRoot(),
    HUIWU_DATA: input.data,
    HUIWU_LAUNCHER_PID: String(process.pid),
    NODE_ENV: input.mode === "dev" ? "development" : "production",
    NEXT_TELEMETRY_DISABLED: "1",
    ...(input.tls ? { HUIWU_TLS_KEY: path.resolve(input.tls.key), HUIWU_TLS_CERT: path.resolve(input.tls.cert) } : {}),
    ...input.extra,
  } as NodeJS.ProcessEnv
  readEnv(env)
  const next = path.join(productRoot(), "node_modules/next/dist/bin/next")
  const asked = [input.mode, "-p", String(input.port), ...(input.host ? ["-H", input.host] : [])]
  const https = pathToFileURL(path.join(productRoot(), "lib/cli/tls-server.mjs")).href
  const options = [...(input.mode === "start" ? heapOptions() : []), ...(input.tls ? ["--import", https] : [])]
  const args = [...options, next, ...asked]
  return spawn(process.execPath, args, {
    cwd: productRoot(),
    env,
    // Windows has no process groups, and would open a second console.
    detached: process.platform !== "win32",
    stdio: ["ignore", input.output ?? "inherit", input.output ?? "inherit"],
  })
}

/** Whether the web server gives any answer at all. */
export const answers = async (place: Place): Promise<boolean> => (await healthStatus(place)) !== null

/** How long a server may give no answer, and how long it may answer with an error (milliseconds). */
type Timeouts = { readonly silent: number; readonly failing: number }
export const FIRST_START: Timeouts = { silent: 180_000, failing: 20_000 }

function notReady(place: Place, status: number | null): LauncherError {
  const url = `${ownAddress(place)}/api/health`
  if (status === null)
    return new LauncherError(
      `网站未能就绪：${url} 没有应答。请检查 --host、防火墙和本机的负载。`,
      `The web server did not become ready: ${url} does not answer. Check --host, the firewall and the load of this machine.`,
    )
  const [zh, en] =
    status === 503 ? ["，数据库无响应或无法写入", ": the database does not answer or takes no changes"] : ["", ""]
  return new LauncherError(
    `网站未能就绪：${url} 返回 HTTP ${status}${zh}。详见上方日志。`,
    `The web server did not become ready. ${url} answers HTTP ${status}${en}. See the log above.`,
  )
}

/** Waits until the health route says that all is well. False when the server ended first. Throws the reason after a timeout. */
export async function ready(child: ChildProcess, place: Place, timeouts?: Timeouts): Promise<boolean> {
  const began = performance.now()
  let failingSince: number | undefined
  while (!gone(child)) {
    const status = await healthStatus(place)
    if (status === 200) return true
    const now = performance.now()
    if (status !== null) failingSince ??= now
    if (timeouts && (failingSince ? now - failingSince > timeouts.failing : now - began > timeouts.silent))
      throw notReady(place, status)
    await pause(150)
  }
  return false
}

const gone = (child: ChildProcess): boolean => child.exitCode !== null || child.signalCode !== null

function signal(child: ChildProcess, name: NodeJS.Signals): void {
  if (child.pid === undefined) return
  try {
    process.kill(-child.pid, name)
  } catch {
    child.kill(name)
  }
}

/** Stops the web server, and kills it after ten seconds. Ends what the processes beside one that died still do. */
export async function stopServing(child: ChildProcess): Promise<void> {
  if (gone(child)) return signal(child, "SIGKILL")
  const ended = new Promise<void>((resolve) => child.once("exit", () => resolve()))
  signal(child, "SIGTERM")
  const timer = setTimeout(() => signal(child, "SIGKILL"), 10_000)
  await ended
  clearTimeout(timer)
}
