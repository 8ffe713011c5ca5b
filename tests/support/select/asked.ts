import { execFileSync } from "node:child_process"
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { affectedTests } from "./affected"
import { ALL_SUITES, CI_TAG, SUITES, suiteOf } from "./suites"
import { areaOf, isTest, nounOf, type Project, projectOf } from "./test-files"

export type Asked = Readonly<Record<Project, string[]>> | { readonly refusal: string }

const git = (...args: string[]): string[] =>
  execFileSync("git", [...args, "-z"], { encoding: "utf8", maxBuffer: 1e8 })
    .split("\0")
    .filter(Boolean)

/** The tests that the differences between the working tree and `revision` can affect. */
function changedSince(revision: string): string[] {
  const untracked = git("ls-files", "--others", "--exclude-standard")
  const files = [...git("ls-files"), ...untracked].filter(existsSync)
  const changed = [...git("diff", "--name-only", "--no-renames", revision), ...untracked]
  return affectedTests(changed, files, (file) => readFileSync(file, "utf8"))
}

export function byProject(files: readonly string[]): Asked {
  const of = (project: Project): string[] => files.filter((file) => projectOf(file) === project)
  return { rules: of("rules"), store: of("store"), journeys: of("journeys") }
}

export const allTests = (): string[] =>
  readdirSync("tests", { recursive: true, encoding: "utf8" })
    .map((file) => `tests/${file.replaceAll("\\", "/")}`)
    .filter(isTest)

/** Whether a change or the name of a noun can select this file. */
export const isSelectable = (file: string): boolean =>
  ALL_SUITES.includes(suiteOf(file)) && !["guards", "sweeps"].includes(suiteOf(file))

function testsOfSuites(asked: readonly string[]): Asked {
  const names = asked.flatMap((name) => (name === "all" ? ALL_SUITES : [name]))
  if (names.length === 0 || !names.every((name) => name in SUITES))
    return { refusal: `The suites are: all ${Object.keys(SUITES).join(" ")}` }
  return byProject(allTests().filter((file) => names.includes(suiteOf(file))))
}

/** The long scenarios of which this run has only the tests that are tagged `ci`. */
export function partlyAskedFor(argv: readonly string[]): string[] {
  if (argv[0] !== "--suite" || !argv.includes("guards") || argv.includes("scenarios") || argv.includes("all")) return []
  return allTests().filter((file) => suiteOf(file) === "scenarios" && readFileSync(file, "utf8").includes(CI_TAG))
}

/** One line for each suite of which a run has left out files. */
export function describeLeftOut(run: readonly string[]): string[] {
  const left = allTests()
    .filter((file) => !run.includes(file))
    .map(suiteOf)
  return Object.entries(SUITES)
    .map(([suite, about]) => ({ ...about, count: left.filter((one) => one === suite).length }))
    .filter(({ count }) => count > 0)
    .map(({ command, holds, count }) => `${command.padEnd(32)}${holds} (${count} ${count === 1 ? "file" : "files"})`)
}

/**
 * The test files that the words after `npm test --` ask for: the quick suite, `--suite NAME …`, `--changed [REV]`, or those of some areas or
 * nouns. Their journeys need a build, so they run only with `--journeys`. The sweeps and the drills run only as suites.
 */
export function testsAskedFor(argv: readonly string[]): Asked {
  if (argv.length === 0) return testsOfSuites(["quick"])
  if (argv[0] === "--suite") return testsOfSuites(argv.slice(1))
  if (argv[0] === "--changed" && argv.length <= 2)
    return byProject(changedSince(argv[1] ?? "HEAD").filter(isSelectable))
  const all = allTests().filter(isSelectable)
  const nouns = [...new Set([...all.map(areaOf), ...all.map(nounOf)])].filter(Boolean).sort()
  const named = argv.filter((word) => word !== "--journeys")
  const unknown = named.filter((word) => !nouns.includes(word))
  if (unknown.length > 0 || named.length === 0)
    return {
      refusal: `There are no tests of ${unknown.join(", ") || "no noun"}.\nUsage: npm test [-- <area or noun> … [--journeys] | -- --changed [REV]]\nAreas and nouns: ${nouns.join(" ")}`,
    }
  const ofNouns = all.filter((file) => named.includes(nounOf(file)) || named.includes(areaOf(file)))
  return byProject(ofNouns.filter((file) => argv.includes("--journeys") || projectOf(file) !== "journeys"))
}
