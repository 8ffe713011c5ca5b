import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, test } from "vitest"

/** Where a file of others stands that may not be passed on (tests/data/README.md lists them); null where it is not at hand. */
export function foreignPath(name: string): string | null {
  const folder = process.env.HUIWU_TEST_DATA
  return folder && existsSync(join(folder, name)) ? join(folder, name) : null
}

export function foreignFile(name: string): Buffer {
  const path = foreignPath(name)
  if (path === null) throw new Error(`${name} is not at hand: ask with testWith or describeWith`)
  return readFileSync(path)
}

/** Skipped tests say in their title why: `npm test` counts them by it. */
const withReason = (title: string, names: readonly string[]): string =>
  `${title} [needs ${names.join(", ")} in HUIWU_TEST_DATA]`
const missing = (names: readonly string[]): string[] => names.filter((name) => foreignPath(name) === null)

type Body = () => void | Promise<void>

/** A test that reads these files of others; skipped with its reason where one is missing. */
export function testWith(names: readonly string[], title: string, body: Body): void {
  const gone = missing(names)
  if (gone.length === 0) test(title, body)
  else test.skip(withReason(title, gone), body)
}

export function describeWith(names: readonly string[], title: string, body: () => void): void {
  const gone = missing(names)
  if (gone.length === 0) describe(title, body)
  else describe.skip(withReason(title, gone), body)
}
