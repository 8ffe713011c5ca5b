import { readFileSync } from "node:fs"
import { request as httpRequest } from "node:http"
import { request as httpsRequest } from "node:https"
import { networkInterfaces } from "node:os"
import { createSecureContext } from "node:tls"
import { isLoopback } from "@/lib/kernel/link-address"
import { bilingual, englishDetail } from "@/lib/platform/operator-language"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"

/** Where the web server listens. */
export type Place = { readonly port: number; readonly host: string | undefined; readonly tls?: Tls | null }
/** Files in PEM: the key, and the certificate followed by those it depends on. */
export type Tls = { readonly key: string; readonly cert: string }

const LOOPBACK = "127.0.0.1"

/**
 * The address to listen on when none is given: this machine only, unless people are told to come by another address (HUIWU_URL).
 * Undefined = all.
 */
export function defaultHost(address = process.env.HUIWU_URL || process.env.NEXTAUTH_URL): string | undefined {
  const known = address && URL.canParse(address) ? new URL(address).hostname : "localhost"
  return isLoopback(known) ? LOOPBACK : undefined
}

/** Checks the key and the certificate. Null when neither is given. Throws an explanation, also when only one is. */
export function readTls(key: string | undefined, cert: string | undefined): Tls | null {
  if (!key && !cert) return null
  if (!key || !cert)
    throw new LauncherError("--tls-key 和 --tls-cert 应同时给出。", "--tls-key and --tls-cert belong together.")
  try {
    createSecureContext({ key: readFileSync(key), cert: readFileSync(cert) })
  } catch (error) {
    const reason = (error as Error).message
    throw new LauncherError(`证书无法使用：${reason}`, `The certificate cannot be used.${englishDetail(` ${reason}`)}`)
  }
  return { key, cert }
}

/** The address under which this machine reaches its own server. */
export const ownAddress = ({ host, port, tls }: Place): string => {
  const at = !host || host === "0.0.0.0" || host === "::" ? LOOPBACK : host.includes(":") ? `[${host}]` : host
  return `${tls ? "https" : "http"}://${at}:${port}`
}

/** The status of the health route; null when nothing answers in time. The certificate is made for another name than ours. */
export function healthStatus(place: Place, patience = 30_000): Promise<number | null> {
  const url = `${ownAddress(place)}/api/health`
  // Not `fetch`, which refuses some ports.
  const request = place.tls ? httpsRequest : httpRequest
  return new Promise((resolve) => {
    const asked = request(url, { agent: false, rejectUnauthorized: false, timeout: patience }, (answer) => {
      answer.resume()
      resolve(answer.statusCode ?? null)
    })
    asked.once("timeout", () => asked.destroy())
    asked.once("error", () => resolve(null))
    asked.end()
  })
}

/** This machine's addresses in the office's network. */
const ownAddresses = (): string[] =>
  Object.values(networkInterfaces()).flatMap((all = []) =>
    all.filter(({ family, internal }) => family === "IPv4" && !internal).map(({ address }) => address),
  )

/** Who can reach the server, and how to open it to colleagues while they cannot. */
export function howToReach({ host, port, tls }: Place): string {
  if (!host || host === "0.0.0.0" || host === "::")
    return bilingual(
      `网络中的其他电脑可以通过本机的任一地址访问（端口 ${port}）。`,
      `Other machines in the network can reach it at every address of this one (port ${port}).`,
    )
  if (!isLoopback(host))
    return bilingual(
      `网络中的其他电脑可以通过 ${host} 访问（端口 ${port}）。`,
      `Other machines in the network can reach it at ${host} (port ${port}).`,
    )
  if (defaultHost() === undefined)
    return bilingual(
      `仅本机可以直接访问（${host}，端口 ${port}），同事须通过本机的反向代理访问。`,
      `Only this machine can reach it directly (${host}, port ${port}); colleagues need a reverse proxy on this machine.`,
    )
  const address = `${tls ? "https" : "http"}://${ownAddresses()[0] ?? "10.0.0.8"}:${port}`
  return bilingual(
    "目前仅本机可以访问。供同事使用时，请将 HUIWU_URL 设为同事打开的网址后重新启动，如：",
    `Only this machine can reach it. For colleagues, set HUIWU_URL to the address they type and start again, e.g.:

  HUIWU_URL=${address}`,
  )
}
