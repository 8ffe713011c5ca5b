import { planTours } from "@/lib/cars/dispatch/rules/tours/plan"
import { OFFICE_DAY, randomRound } from "../support/dispatch/days"
import { faultsOf } from "../support/dispatch/evaluate"
import { faultsOfDay, faultsOfTours } from "../support/dispatch/evaluate-day"
import { generatedInstance, type Instance, instanceOf } from "../support/dispatch/instances"
import { propose } from "../support/dispatch/propose"
import { solved } from "../support/dispatch/solve"
import { foreignFile, foreignPath } from "../support/foreign-data"
import { peerResult } from "./dispatch/peer"
import { type BenchLine, ms } from "./line"
import { median } from "./merge"
import { timed } from "./timed"

const SEEDS = [1, 2, 3, 4, 5]
const PEER_SECONDS = 20
/** Best values are published with two decimals. */
const ROUNDING = 0.006

/** `best`: the optimum of a public instance, or the best that any run has found for a generated one. `within`: percent above it. */
type Race = { name: string; best: number; seconds: number; within: number; generate?: () => Instance; withPeer?: true }

const RACES: readonly Race[] = [
  { name: "a2-16", best: 294.25, seconds: 3, within: 0 },
  { name: "a2-20", best: 344.83, seconds: 3, within: 0 },
  { name: "a2-24", best: 431.12, seconds: 3, within: 0 },
  { name: "a3-24", best: 344.83, seconds: 3, within: 0 },
  { name: "a3-30", best: 494.85, seconds: 3, within: 0 },
  { name: "a3-36", best: 583.19, seconds: 3, within: 0, withPeer: true },
  { name: "a4-48", best: 668.82, seconds: 10, within: 0.3, withPeer: true },
  {
    name: "5 cars × 60",
    best: 754.07,
    seconds: 20,
    within: 1,
    generate: () => generatedInstance(5, 60, 1),
    withPeer: true,
  },
  {
    name: "8 cars × 96",
    best: 1147.76,
    seconds: 20,
    within: 2,
    generate: () => generatedInstance(8, 96, 1),
    withPeer: true,
  },
]

function mustHold(faults: readonly string[]): void {
  if (faults.length > 0) throw new Error(faults.join("; "))
}

function race({ name, best, seconds, within, generate, withPeer }: Race): BenchLine[] {
  const file = `dial-a-ride/${name}.txt`
  const instance = generate?.() ?? (foreignPath(file) ? instanceOf(foreignFile(file).toString()) : null)
  if (!instance) {
    console.error(`Not measured: ${file} is not in HUIWU_TEST_DATA.`)
    return []
  }
  const above = ({ cost, unserved }: { cost: number; unserved: readonly unknown[] }): number =>
    unserved.length > 0 ? 100 : Math.abs(cost - best) <= ROUNDING ? 0 : 100 * (cost / best - 1)
  const results = SEEDS.map((seed) => solved(instance, seed, { seconds, goal: best + ROUNDING }))
  for (const result of results) mustHold(faultsOf(instance, result))
  const value = median(results.map(above))
  const found = median(results.map((result) => result.seconds)).toFixed(2)
  const note = `${results.map((result) => above(result).toFixed(2)).join(" ")}; found after ${found} processor seconds`
  const lines = [{ name: `Dispatch ${name}, ${seconds} s: above ${best}`, value, unit: "%", limit: within, note }]
  if (!withPeer) return lines
  const peer = peerResult(instance, PEER_SECONDS)
  if (!peer) return [{ ...lines[0], note: `${note}; no peer: HUIWU_DISPATCH_PEER is not set` }]
  const left = `the peer's cost is ${peer.cost.toFixed(2)}, with ${peer.unserved.length} unserved`
  return [
    ...lines,
    { name: `… against the peer in ${PEER_SECONDS} s`, value, unit: "%", limit: above(peer), note: left },
  ]
}

/** The median processor time of the seeds. The first also compiles the code. */
function overSeeds<T>(
  name: string,
  limit: number,
  work: (seed: number) => T,
  check: (value: T) => string[],
): BenchLine {
  const runs = SEEDS.map((seed) => timed(() => work(seed)))
  for (const { value } of runs) mustHold(check(value))
  return ms(
    name,
    median(runs.map(({ cpu }) => cpu)),
    limit,
    `processor time; the first run ${runs[0].cpu.toFixed(0)} ms`,
  )
}

function officeLines(): BenchLine[] {
  const day = overSeeds(
    "An office's day of 3 cars and 14 requests, with ways out",
    300,
    (seed) => propose(OFFICE_DAY, { seed }),
    ({ trips, waysOut }) => [
      ...faultsOfDay(OFFICE_DAY, trips, ["luo"]),
      ...(waysOut[0].ways.length === 3 ? [] : ["no three ways out"]),
    ],
  )
  const round = randomRound(400, 6, 5, 1)
  const tours = overSeeds(
    "Tours of 400 veterans, 6 teams, 5 days",
    2000,
    (seed) => planTours(round, { seed }),
    (plan) => [...faultsOfTours(round, plan), ...plan.unplaced.map(({ stop }) => `${stop} is left out`)],
  )
  return [day, tours]
}

/** Each figure is the median of five seeds, and each plan is checked. A race ends early when it reaches the best value. */
export async function bench(): Promise<BenchLine[]> {
  const isWhole = process.env.HUIWU_ROUNDS === "all"
  const lines = [...officeLines(), ...RACES.slice(0, isWhole ? undefined : 1).flatMap(race)]
  const note = "with the loader of the sources, after all of the above"
  return [
    ...lines,
    { name: "Memory of the process", value: process.resourceUsage().maxRSS / 1024, unit: "MB", limit: 200, note },
  ]
}
