import { writeFileSync } from "node:fs"
import path from "node:path"
import type { Reporter, SerializedError, TestCase, TestModule, TestSuite } from "vitest/node"

type Fault = { readonly title: string; readonly message: string }

/** What `npm test` reads of a run: how many tests passed, which were skipped, each failure with the first line of its reason, and how long each file took. */
export type RunOutcome = { passed: number; skipped: string[]; failures: Fault[]; seconds: Record<string, number> }

const firstLine = (error: { message?: string } | undefined): string =>
  (error?.message ?? "").split("\n").find((line) => line.trim() !== "") ?? "no message"

/** The run names such tests once, with the suite that has them. */
const isLeftOut = ({ project, tags }: TestCase): boolean =>
  Boolean(project.config.tagsFilter?.length) && tags.includes("long") && !tags.includes("ci")

/** Writes the outcome of a run to the file `HUIWU_TEST_OUTCOME`. */
export default class OutcomeReporter implements Reporter {
  /** A long run says at once why a test has failed, so that mending it can begin. */
  onTestCaseResult(test: TestCase): void {
    for (const { message, actual, stack = "" } of test.result().errors ?? []) {
      const places = stack.split("\n").filter((line) => /^\s+at .*\/tests\//.test(line))
      const reason = [message, String(actual ?? "")].map((text) => text.slice(0, 1500))
      process.stdout.write(`${[`✗ ${test.fullName}`, ...reason, ...places].filter(Boolean).join("\n")}\n`)
    }
  }

  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    const outcome: RunOutcome = { passed: 0, skipped: [], failures: [], seconds: {} }
    const fail = (title: string, error: { message?: string } | undefined) =>
      outcome.failures.push({ title, message: firstLine(error) })
    for (const module of modules) {
      const file = module.relativeModuleId
      const { collectDuration, setupDuration, duration } = module.diagnostic()
      outcome.seconds[file] = (collectDuration + setupDuration + duration) / 1000
      // A file that could not be loaded, or a hook that failed.
      const groups: (TestModule | TestSuite)[] = [module, ...module.children.allSuites()]
      for (const group of groups)
        for (const error of group.errors()) fail(group.type === "suite" ? `${file} > ${group.fullName}` : file, error)
      for (const test of module.children.allTests()) {
        const { state, errors } = test.result()
        if (state === "passed") outcome.passed += 1
        else if (state === "failed") fail(`${file} > ${test.fullName}`, errors[0])
        else if (!isLeftOut(test)) outcome.skipped.push(test.fullName)
      }
    }
    for (const error of unhandled)
      fail(`unhandled error in ${path.relative("", String(error.VITEST_TEST_PATH ?? ""))}`, error)
    const target = process.env.HUIWU_TEST_OUTCOME
    if (target) writeFileSync(target, JSON.stringify(outcome))
  }
}
