import { once } from "node:events"
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs"
import { type AddressInfo, createServer } from "node:net"
import { tmpdir } from "node:os"
import path from "node:path"
import { setTimeout as pause } from "node:timers/promises"
import { isBuilt } from "../build"
import { ownAddress } from "../listen"
import type { Options } from "../options"
import { ready, serve, stopServing } from "../serve"
import { bad, type Finding, failure, fine, note, warning } from "./finding"
import { isHuiwuAt, trySignIn } from "./try-sign-in"

const LOOPBACK = "127.0.0.1"
/** How long the doctor's own web server may take to start, in milliseconds. */
const START_PATIENCE = 60_000

/** `zh` and `en` say which server it is. */
async function signInAt(origin: string, zh: string, en: string): Promise<Finding> {
  const failed = await trySignIn(origin)
  if (!failed)
    return fine(
      `登录接口应答正常（${zh}）`,
      `the sign-in page and its endpoints answer (${en}); no real password was tried`,
    )
  const { path: step, status } = failed
  return bad(
    `无人能够登录：${step} ${status === null ? "没有应答" : `应答异常（HTTP ${status}）`}，请查看日志（${zh}）`,
    `nobody can sign in: ${step} ${status === null ? "does not answer" : `answers wrongly (HTTP ${status})`}; see the log (${en})`,
  )
}

async function unusedPort(): Promise<number> {
  const probe = createServer().listen(0, LOOPBACK)
  await once(probe, "listening")
  const { port } = probe.address() as AddressInfo
  await once(probe.close(), "close")
  return port
}

/** Starts the built web server for this machine alone and without its background work, tries it and stops it. */
async function signInOnTrial(data: string, databaseUrl: string, output: number): Promise<Finding> {
  const place = { port: await unusedPort(), host: LOOPBACK }
  const child = serve({ ...place, mode: "start", data, databaseUrl, output, extra: { HUIWU_DOCTOR_TRIAL: "1" } })
  try {
    const started = await Promise.race([ready(child, place), pause(START_PATIENCE, null, { ref: false })])
    if (started === null)
      return warning(
        "未试验登录：网站未能在一分钟内就绪",
        "signing in was not tried: the web server was not ready in a minute",
      )
    if (!started)
      return bad(
        "无人能够登录：网站无法启动，请查看日志",
        "nobody can sign in: the web server does not start; see the log",
      )
    return await signInAt(ownAddress(place), "临时启动的网站", "a web server started for this check")
  } finally {
    await stopServing(child)
  }
}

/** Shows what the doctor's own web server has printed only when something is wrong. */
async function withLog(check: (output: number) => Promise<Finding>): Promise<Finding> {
  const folder = mkdtempSync(path.join(tmpdir(), "huiwu-doctor-"))
  const file = path.join(folder, "server.log")
  const output = openSync(file, "w")
  try {
    const finding = await check(output)
    if (finding.ok !== true) console.error(readFileSync(file, "utf8"))
    return finding
  } catch (error) {
    return failure(error, "网站无法启动", "the web server cannot be started")
  } finally {
    closeSync(output)
    rmSync(folder, { recursive: true, force: true })
  }
}

/**
 * Tries the way in on the server that runs at the asked port, or else on one started for the purpose. An installation without a
 * secret has never been started, and the doctor does not make one.
 */
export async function signIn(asked: Options, databaseUrl: string, hasSecret: boolean): Promise<Finding> {
  // The server may have been given its certificate by options that the doctor was not given.
  const plain = ownAddress({ ...asked, tls: null })
  for (const origin of [plain, plain.replace("http:", "https:")])
    if (await isHuiwuAt(origin)) return signInAt(origin, origin, origin)
  if (isBuilt() && hasSecret) return withLog((output) => signInOnTrial(asked.data, databaseUrl, output))
  return note(
    `未试验登录：程序未在端口 ${asked.port} 运行`,
    `signing in was not tried: the product does not run on port ${asked.port}; start it, or name its --port`,
  )
}
