// The steps of `npm test`, and the count of what passed and failed.
import { spawn } from "node:child_process"
import { closeSync, existsSync, openSync, readFileSync, rmSync } from "node:fs"

const failures = []
const skipped = []
/** Seconds, by the title of a step and by the name of a test file. */
const steps = {}
const files = {}
let passed = 0

const secondsSince = (began) => (performance.now() - began) / 1000

const settings = (env) => ({ ...process.env, NEXT_TELEMETRY_DISABLED: "1", ...env })

/** Resolves to whether the process ended well. */
export const ended = (child) =>
  new Promise((resolve) => {
    child.once("error", () => resolve(false))
    child.once("exit", (code) => resolve(code === 0))
  })

export const fail = (title) => failures.push(title)
export const hasFailed = () => failures.length > 0

/** Starts a step beside others. Returns the function that waits for its end, shows its output and tells whether it went well. */
export function beside(title, args, env) {
  const log = `test-results/${title.replaceAll(" ", "-")}.log`
  const output = openSync(log, "w")
  const began = performance.now()
  const end = ended(spawn(process.execPath, args, { stdio: ["ignore", output, output], env: settings(env) })).then(
    (ok) => ({ ok, seconds: secondsSince(began) }),
  )
  closeSync(output)
  return async () => {
    const { ok, seconds } = await end
    steps[title] = seconds
    process.stdout.write(`\n── ${title}\n${readFileSync(log, "utf8")}`)
    if (!ok) fail(title)
    return ok
  }
}

/** Runs test files of one project; what failed and what was skipped is told at the end. */
export async function vitest(project, asked, more = {}) {
  if (asked.length === 0) return
  process.stdout.write(`\n── vitest: ${project}\n`)
  const report = `test-results/${project}.json`
  rmSync(report, { force: true })
  const reporters = ["--reporter=default", "--reporter=./tests/support/outcome-reporter.ts"]
  // One line for each file that passes, without the titles and the output of its tests.
  const brief = ["--slowTestThreshold=600000", "--silent=passed-only", "--hideSkippedTests"]
  const args = ["node_modules/vitest/vitest.mjs", "run", "--project", project, ...reporters, ...brief, ...asked]
  const env = settings({ ...more, NODE_ENV: "test", HUIWU_TEST_OUTCOME: report })
  const began = performance.now()
  const ok = await ended(spawn(process.execPath, args, { stdio: "inherit", env }))
  steps[project] = secondsSince(began)
  const outcome = existsSync(report)
    ? JSON.parse(readFileSync(report, "utf8"))
    : { passed: 0, skipped: [], failures: [] }
  Object.assign(files, outcome.seconds)
  passed += outcome.passed
  skipped.push(...outcome.skipped)
  for (const { title, message } of outcome.failures) fail(`${title}\n    ${message}`)
  // A run that ended badly without a failed test (a fault in the set-up, a crash) is a failure too.
  if (!ok && outcome.failures.length === 0) fail(`vitest: ${project}`)
}

function printTimes(heading, times) {
  if (times.length > 0) process.stdout.write(`\n── ${heading}\n`)
  for (const [name, seconds] of times) process.stdout.write(`${seconds.toFixed(0).padStart(6)} s  ${name}\n`)
}

function printSkipped() {
  const others = skipped.filter((title) => !title.includes("HUIWU_TEST_DATA"))
  const lackData = skipped.length - others.length
  if (lackData > 0) process.stdout.write(`○ ${lackData} skipped for missing third-party data (tests/data/README.md)\n`)
  for (const title of others) process.stdout.write(`○ skipped: ${title}\n`)
}

/** Prints the times, what was left out and the count, and ends the process. */
export function finish(leftOut = []) {
  printTimes(
    "slowest files",
    Object.entries(files)
      .sort(([, a], [, b]) => b - a)
      .slice(0, 10),
  )
  printTimes("steps, of which some run side by side", [...Object.entries(steps), ["in all", secondsSince(0)]])
  if (leftOut.length > 0) process.stdout.write(`\n── left out of this run\n${leftOut.join("\n")}\n`)
  process.stdout.write("\n")
  printSkipped()
  for (const title of failures) process.stdout.write(`✗ ${title}\n`)
  process.stdout.write(`${passed} passed, ${failures.length} failed\n`)
  process.exit(hasFailed() ? 1 : 0)
}
