import { readFileSync } from "node:fs"
import type { Module } from "./scan"

/** Next.js, a bundler or a script of `bin` loads these files. */
const ENTRY =
  /^app\/(.*\/)?(page|layout|route|error|global-error|not-found|loading|manifest)\.tsx?$|\/(main|worker|load)\.tsx?$|^lib\/cli\/(build|bundle\/package)\.ts$|\.mjs$/

/** Tests find by these what each action and route accepts, and so try all of them. */
const FOR_TESTS = ["lib/platform/input.ts schemaOf", "lib/platform/route.ts limitsOf"]

const withoutComments = (source: string): string => source.replace(/^ *\/\*[\s\S]*?\*\/|^ *\/\/.*/gm, "")

/** The words of the source files that lie outside the scanned folders, or load a module by its path. */
const USED_ELSEWHERE = new Set(
  ["instrumentation.ts", "proxy.ts", "lib/platform/aside/worker.mjs"].flatMap(
    (file) => withoutComments(readFileSync(file, "utf8")).match(/\w+/g) ?? [],
  ),
)

/** Exported values that neither another file of the source nor their own file uses. Knip counts a test as a user. */
export function unusedValues(modules: readonly Module[]): string[] {
  const used = new Set(FOR_TESTS)
  const takenWhole = new Set<string>()
  for (const { target, names } of modules.flatMap(({ imports }) => imports)) {
    if (!names.includes("{")) takenWhole.add(target)
    for (const name of names.match(/[\w$]+/g) ?? []) used.add(`${target} ${name}`)
  }
  return modules
    .filter(({ file }) => !ENTRY.test(file) && !takenWhole.has(file))
    .flatMap(({ file, source }) =>
      [...source.matchAll(/^export (?:async )?(?:const|function\*?|class) (\w+)/gm)]
        .map(([, name = ""]) => name)
        .filter((name) => !used.has(`${file} ${name}`) && !USED_ELSEWHERE.has(name))
        .filter((name) => withoutComments(source).split(new RegExp(`\\b${name}\\b`)).length < 3)
        .map((name) => `${file} exports ${name}, which the source does not use`),
    )
}
