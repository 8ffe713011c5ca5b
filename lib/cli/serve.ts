import { type ChildProcess, spawn } from "node:child_process"
import { createServer } from "node:net"
import path from "node:path"
import { setTimeout as pause } from "node:timers/promises"
import { pathToFileURL } from "node:url"
import { readEnv } from "@/lib/platform/env"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { productRoot } from "@/lib/platform/root"
import { healthStatus, type Place } from "./listen"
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

/**
 * Starts the web server as a child process in its own process group, so that Ctrl-C reaches only the launcher, which
 * stops everything in order.
 */
export function serve(input: Serve): ChildProcess {
  const address = publicAddress(input)
  const env = {
    ...(input.mode === "start" ? ALLOCATOR : {}),
    ...process.env,
    DATABASE_URL: input.databaseUrl,
    DATABASE_OWNER_URL: undefined,
    NEXTAUTH_SECRET: sessionSecret(input.data),
    NEXTAUTH_URL: address,
    HUIWU_URL: address,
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
    detached: true,
    stdio: ["ignore", input.output ?? "inherit", input.output ?? "inherit"],
  })
}

/** Whether the web server gives any answer at all. */
export const answers = async (place: Place): Promise<boolean> => (await healthStatus(place)) !== null

/** Waits until the health route says that all is well. False when the server ended first. */
export async function ready(child: ChildProcess, place: Place): Promise<boolean> {
  while (!gone(child)) {
    if ((await healthStatus(place)) === 200) return true
    await pause(150)
  }
  return false
}

const gone = (child: ChildProcess): boolean => child.exitCode !== null || child.signalCode !== null

function signal(child: ChildProcess, name: NodeJS.Signals): void {
  try {
    process.kill(-(child.pid ?? 0), name)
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
