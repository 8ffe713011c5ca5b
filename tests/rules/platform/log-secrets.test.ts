import { readdirSync, readFileSync } from "node:fs"
import { afterEach, expect, test, vi } from "vitest"
import { LINK_RIGHTS } from "@/lib/core/accounts/schema/link-rights"
import { log, redactConsole } from "@/lib/platform/log"

const SECRET = "Zq7-vK_2mXw9Lr4TbN8cYd1HsE6uJf3AoP5gRi0WxMn"
const ADDRESSES = [...new Set(Object.values(LINK_RIGHTS).map(({ address }) => address)), "/claim?token="]
const URLS = ADDRESSES.flatMap((address) => {
  const path = address + SECRET
  return [path, `https://huiwu.example.cn${path}/tasks?x=1`, `/sign-in?next=${encodeURIComponent(path)}`]
}).concat(`/r/${SECRET.slice(0, 16)}/${SECRET}`)
const withSecret = (lines: string[]): string[] => lines.filter((line) => line.includes(SECRET.slice(0, 8)))

afterEach(() => void vi.restoreAllMocks())

test("every route with a secret in its path has its address in the table of links", () => {
  const routes = readdirSync("app", { recursive: true, encoding: "utf8" })
  const addresses = routes.flatMap((file) => /^([^([]+)\[(?:link|token|key)]$/.exec(file)?.[1] ?? [])
  expect(addresses.map((address) => `/${address}`).sort()).toEqual(ADDRESSES.filter((one) => one.endsWith("/")).sort())
})

test("the server's own log and its framework's keep no secret of any address, and keep the rest", () => {
  const lines: string[] = []
  for (const level of ["log", "info", "warn", "error"] as const)
    vi.spyOn(console, level).mockImplementation((...parts) => void lines.push(parts.join(" ")))
  for (const url of URLS) log.error("failed", { reason: `Invalid URL ${url}`, error: new Error(`no ${url}`) })
  redactConsole()
  for (const url of URLS) console.warn("Request body exceeded 10MB for %s.", url, new Error(url))
  log.info("backup.made", { file: "/mnt/office-backups-2027/huiwu-2027-01-09.huiwu" })
  expect([lines.length, withSecret(lines)]).toEqual([2 * URLS.length + 1, []])
  expect(lines[0]).toContain("Invalid URL /p/")
  expect(lines.at(-1)).toContain("/mnt/office-backups-2027/huiwu-2027-01-09.huiwu")
})

const configOf = (file: string): string => readFileSync(`deploy/${file}`, "utf8").replace(/^\s*#.*$/gm, "")
const HARMLESS =
  "remote_addr time_iso8601 request_method huiwu_section status upstream_status body_bytes_sent request_time"

test.each(readdirSync("deploy").filter((file) => file.startsWith("nginx")))("%s logs no address", (file) => {
  const [head, ...servers] = configOf(file).split(/^server \{/m)
  expect(servers.length).toBeGreaterThan(0)
  for (const server of servers) {
    // Without these a server inherits logs that have the request line and the Referer. So has every error above the level emerg.
    expect(server.match(/access_log.*/g)).toEqual([expect.stringMatching(/ (?:off|\S+ huiwu);$/)])
    expect(server.match(/error_log.*/g)).toEqual([expect.stringMatching(/ emerg;$/)])
  }
  const logged = /log_format huiwu ([^;]+)/.exec(head)?.[1].match(/(?<=\$)\w+/g) ?? []
  expect(logged.filter((name) => !HARMLESS.split(" ").includes(name))).toEqual([])
})

test("what nginx logs of an address is its first segment", () => {
  const [, pattern] = /map \$uri \$huiwu_section \{\s*"~(.+)" \$1;\s*default -;\s*}/.exec(configOf("nginx.conf")) ?? []
  const sectionOf = (url: string): string => new RegExp(pattern).exec(new URL(url, "http://host").pathname)?.[1] ?? "-"
  expect(withSecret([...URLS, `/${SECRET}`].map(sectionOf))).toEqual([])
  expect([`/p/${SECRET}`, "/events/1/people"].map(sectionOf)).toEqual(["/p", "/events"])
})

test("Caddy's log of failed requests has neither their address nor their headers", () => {
  expect(configOf("Caddyfile").match(/request>\w+ delete/g)).toEqual(["request>uri delete", "request>headers delete"])
})
