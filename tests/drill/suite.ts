import { spawn } from "node:child_process"
import type { BenchLine } from "../bench/line"
import { runOf } from "../support/crash"
import type { Suite } from "../support/select/suites"

/** Runs a suite of tests as a drill, and shows its output. */
export async function runSuite(suite: Suite | "all", env: Readonly<Record<string, string>> = {}): Promise<BenchLine[]> {
  const child = spawn(process.execPath, ["bin/test.mjs", "--suite", suite], {
    stdio: ["ignore", "pipe", "inherit"],
    env: { ...process.env, ...env },
  })
  child.stdout.pipe(process.stderr)
  const run = runOf(child)
  await run.ended
  const [, passed, failed] = /(\d+) passed, (\d+) failed\n$/.exec(run.output()) ?? []
  if (!Number(passed)) throw new Error(`no test of ${suite} has passed`)
  return [{ name: `Suite ${suite}: failed tests`, value: Number(failed), unit: "", limit: 0, note: `${passed} passed` }]
}
