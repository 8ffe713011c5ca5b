import { spawnSync } from "node:child_process"
import { mkdirSync, readFileSync, rmSync } from "node:fs"
import type { RunOutcome } from "../support/outcome-reporter"

const REPORT = "test-results/drill.json"

/** Runs test files of one project with further environment variables, and shows their output. */
export function runTestFiles(project: string, files: readonly string[], env: Record<string, string>): RunOutcome {
  mkdirSync("test-results", { recursive: true })
  rmSync(REPORT, { force: true })
  const reporters = ["--reporter=default", "--reporter=./tests/support/outcome-reporter.ts"]
  spawnSync(process.execPath, ["node_modules/vitest/vitest.mjs", "run", "--project", project, ...reporters, ...files], {
    stdio: ["ignore", 2, 2],
    env: { ...process.env, ...env, NODE_ENV: "test", HUIWU_TEST_OUTCOME: REPORT },
  })
  return JSON.parse(readFileSync(REPORT, "utf8"))
}
