import { randomInt } from "node:crypto"
import type { BenchLine } from "../bench/line"
import { runTestFiles } from "./test-files"

/** Lives through the week of notices with `times` new seeds. */
export async function drill({ times }: { times: number }): Promise<BenchLine[]> {
  const first = randomInt(100, 1_000_000)
  const seeds = Array.from({ length: times }, (_, n) => first + n)
  const { passed, failures } = runTestFiles("store", ["tests/store/workflows/by-hand/week.test.ts"], {
    HUIWU_WEEK_SEEDS: seeds.join(","),
  })
  if (passed + failures.length < times) throw new Error("not every seed has run")
  const note = `seeds ${first} to ${seeds.at(-1)}`
  return [{ name: "Week of notices: failed tests", value: failures.length, unit: "", limit: 0, note }]
}
