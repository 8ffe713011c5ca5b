import { readFileSync } from "node:fs"
import type { BenchLine } from "../bench/line"
import { allTests, byProject } from "../support/select/asked"
import { runTestFiles } from "./test-files"

/** Runs the tests that other runs shorten (tests/support/rounds.ts) at their full length. */
export async function drill(): Promise<BenchLine[]> {
  return Object.entries(byProject(allTests())).flatMap(([project, all]: [string, string[]]): BenchLine[] => {
    // Every journey shortens its looks at pages.
    const files = all.filter((file) => project === "journeys" || readFileSync(file, "utf8").includes('support/rounds"'))
    if (files.length === 0) return []
    const { passed, failures } = runTestFiles(project, files, { HUIWU_ROUNDS: "all" })
    if (passed === 0) throw new Error(`no test of ${project} has run`)
    const note = `${passed} passed in ${files.length} files`
    return [{ name: `All rounds of ${project}: failed tests`, value: failures.length, unit: "", limit: 0, note }]
  })
}
