import { spawnSync } from "node:child_process"
import { mkdirSync, readFileSync, rmSync } from "node:fs"
import type { BenchLine } from "../bench/line"
import type { RunOutcome } from "../support/outcome-reporter"
import { allTests, byProject } from "../support/select/asked"

const REPORT = "test-results/rounds.json"

/** Runs the tests that other runs shorten (tests/support/rounds.ts) at their full length. */
export async function drill(): Promise<BenchLine[]> {
  mkdirSync("test-results", { recursive: true })
  return Object.entries(byProject(allTests())).flatMap(([project, all]: [string, string[]]): BenchLine[] => {
    // Every journey shortens its looks at pages.
    const files = all.filter((file) => project === "journeys" || readFileSync(file, "utf8").includes('support/rounds"'))
    if (files.length === 0) return []
    rmSync(REPORT, { force: true })
    const reporters = ["--reporter=default", "--reporter=./tests/support/outcome-reporter.ts"]
    spawnSync(
      process.execPath,
      ["node_modules/vitest/vitest.mjs", "run", "--project", project, ...reporters, ...files],
      {
        stdio: ["ignore", 2, 2],
        env: { ...process.env, NODE_ENV: "test", HUIWU_ROUNDS: "all", HUIWU_TEST_OUTCOME: REPORT },
      },
    )
    const { passed, failures }: RunOutcome = JSON.parse(readFileSync(REPORT, "utf8"))
    if (passed === 0) throw new Error(`no test of ${project} has run`)
    const note = `${passed} passed in ${files.length} files`
    return [{ name: `All rounds of ${project}: failed tests`, value: failures.length, unit: "", limit: 0, note }]
  })
}
