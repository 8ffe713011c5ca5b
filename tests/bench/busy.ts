import { runScript, said } from "../support/crash"
import { freePort } from "../support/free-port"
import type { BenchLine } from "./line"
import { busyUser } from "./server/busy-user"
import { mainThreadMs, webServer } from "./server/processes"
import { stage } from "./server/stage"
import { startProduct } from "./server/start"

/** How often a user asks for the same thing at once. */
const AT_ONCE = 10
const REST = 5000
const LIMIT = 250

type Felt = { health: number; page: number }

/** What others feel while `work` goes on: 99 of 100 answers come within these milliseconds. */
export async function feltBy(origin: string, page: string, work: () => Promise<unknown>): Promise<Felt> {
  const run = runScript("tests/bench/run-pulse.ts", [origin, "/api/health", page])
  await said(run, /beating/)
  await work()
  run.child.stdin?.write("stop\n")
  const [, json = "[]"] = await said(run, /^pulse (.*)$/m)
  await run.ended
  const [health = Number.NaN, own = Number.NaN] = JSON.parse(json) as number[]
  return { health, page: own }
}

/** The built product: what one signed-in user who asks for heavy things does to everybody else. */
export async function bench(): Promise<BenchLine[]> {
  const ready = await stage()
  const product = await startProduct(ready.data, await freePort())
  try {
    const page = ready.links[0] ?? "/"
    const work = await busyUser(product.address, ready)
    const rest = () => new Promise((resolve) => setTimeout(resolve, REST))
    await feltBy(product.address, page, rest)
    const quiet = await feltBy(product.address, page, rest)
    const lines: BenchLine[] = []
    const [server = 0] = webServer(product.pid)
    for (const [name, once] of Object.entries(work)) {
      let told = ""
      const felt = await feltBy(product.address, page, async () => {
        const began = performance.now()
        const all = await Promise.all(Array.from({ length: AT_ONCE }, (): Promise<number | string> => once()))
        told = `${AT_ONCE} at once in ${((performance.now() - began) / 1000).toFixed(1)} s, answers ${[...new Set(all)].join(", ")}`
      })
      const began = mainThreadMs(server)
      await once()
      const alone = mainThreadMs(server) - began
      lines.push({
        name: `Others wait while one user is ${name}: p99`,
        value: Math.max(felt.health, felt.page),
        unit: "ms",
        limit: LIMIT,
        note: `health ${felt.health.toFixed(0)}, delegate's page ${felt.page.toFixed(0)}; at rest ${quiet.health.toFixed(0)} and ${quiet.page.toFixed(0)}; ${told}; one keeps the server for ${alone} ms`,
      })
    }
    return lines
  } finally {
    await product.stop()
  }
}
