import { execFileSync, spawn } from "node:child_process"
import { chmodSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { placeOf, urlOf } from "@/lib/platform/postgres/place"
import { httpSession } from "../drill/http-session"
import { runOf, said } from "../support/crash"
import { freePort } from "../support/free-port"
import { addressOf, ELSEWHERE } from "../support/routes/page-addresses"
import { pageRoutes } from "../support/routes/page-routes"
import type { BenchLine } from "./line"
import { residentAtRest, watchPeak } from "./server/processes"

const env = { ...process.env, NODE_ENV: undefined, HUIWU_ROOT: undefined } as unknown as NodeJS.ProcessEnv
const secondsSince = (began: number): number => (performance.now() - began) / 1000

/** Opens every page of the office and prints the session's papers. Returns what was done, in words. */
async function useOffice(origin: string, password: string, databaseUrl: string): Promise<string> {
  const cookie = await httpSession(origin, "admin", password)
  const pages = pageRoutes("app/(office)").filter((route) => !ELSEWHERE[route])
  const papers = ["schedule", "event-file", "lodging?list=desk", "tasks?paper=breakdown"].map(
    (paper) => `/api/events/[eventId]/documents/${paper}`,
  )
  for (const route of [...pages, ...papers]) {
    const answer = await fetch(origin + (await addressOf(route, databaseUrl)), { headers: { cookie } })
    await answer.arrayBuffer()
    if (answer.status !== 200) throw new Error(`${answer.status} for ${route}`)
  }
  return `${pages.length} pages and ${papers.length} papers`
}

/** The README's first command in a fresh clone of the last commit, and the memory of all its Node processes. */
export async function bench(): Promise<BenchLine[]> {
  const clone = mkdtempSync(path.join(tmpdir(), "huiwu-clone-"))
  chmodSync(clone, 0o755)
  execFileSync("git", ["clone", "--quiet", ".", clone])
  const installing = performance.now()
  execFileSync("npm", ["ci"], { cwd: clone, env, stdio: "ignore" })
  const installed = secondsSince(installing)

  const port = await freePort()
  const began = performance.now()
  const demo = runOf(spawn("npm", ["run", "demo", "--", "--port", String(port)], { cwd: clone, env }))
  const building = watchPeak(demo.child.pid ?? 0)
  const [, pid = "", password = ""] = await said(demo, /kill (\d+)[\s\S]*admin \/ (\S+)/)
  const ready = secondsSince(began)
  const launcher = Number(pid)
  try {
    const withBuild = building()
    const peak = watchPeak(launcher)
    const loaded = await residentAtRest(launcher)
    const done = await useOffice(
      `http://localhost:${port}`,
      password,
      urlOf(placeOf(path.join(clone, "data/demo")), "huiwu"),
    )
    const used = await residentAtRest(launcher)
    const memory = (name: string, value: number, limit: number, note?: string) => ({
      name,
      value,
      unit: "MB",
      limit,
      note,
    })
    return [
      {
        name: "npm run demo in a fresh clone, until it is ready",
        value: ready,
        unit: "s",
        limit: 160,
        byClock: true,
        note: `after ${installed.toFixed(0)} s of npm ci; at most ${withBuild.toFixed(0)} MB with the build`,
      },
      memory("Memory at rest after the demo has loaded", loaded.all, 450),
      memory("Memory at rest after every page was opened", used.all, 450, done),
      memory("Memory at the peak meanwhile", peak(), 1000),
    ]
  } finally {
    process.kill(launcher, "SIGTERM")
    await demo.ended
    rmSync(clone, { recursive: true, force: true })
  }
}
