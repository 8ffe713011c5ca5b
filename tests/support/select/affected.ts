import path from "node:path"
import { nounIn } from "../architecture/areas"
import { isTest, nounOf, projectOf } from "./test-files"

type Read = (file: string) => string

const isModule = (file: string): boolean => /^(?:app|bin|components|lib|tests)\/.*\.(?:tsx?|mjs)$/.test(file)
const isProduct = (file: string): boolean => /^(?:app|components|lib|messages)\//.test(file)
const nounOfSource = (file: string): string => (file.startsWith("lib/") ? nounIn(file.split("/").slice(1)) : "")
/** These name every noun, every command or every part of the demo. Whoever uses one needs few of those. */
const isListOfAll = (file: string): boolean =>
  /^lib\/(?:workflows\/nouns\/|cli\/main\.ts$|cli\/demo\/living\.ts$)/.test(file)
const isShared = (file: string): boolean => /^components\/(?:ui|shell)\/|^app\/(?:[^/]+\/)?layout\.tsx$/.test(file)
const ENDINGS = ["", ".ts", ".tsx", ".mjs"]

/** These read the whole tree, and import little of it. */
const READ_THE_TREE = /^tests\/(?:architecture\.test|rules\/(?:messages|releases)\/)/

/** The files that a module imports or names by their path, as it does with a script that it starts or a fixture that it reads. */
function usedBy(module: string, text: string, files: ReadonlySet<string>): string[] {
  const running = text.replace(/^import type [^"]*"[^"]*"/gm, "")
  const named = [...running.matchAll(/["`]((?:@|\.\.?|app|bin|docs|lib|tests)\/[^"`$\s]*)(\$?)/g)]
  return named.flatMap(([, name = "", isPrefix]) => {
    const at = name.startsWith(".") ? path.posix.join(path.posix.dirname(module), name) : name.replace(/^@\//, "")
    if (isPrefix) return /^tests\/.+\//.test(at) ? [...files].filter((file) => file.startsWith(at)) : []
    return ENDINGS.map((ending) => at + ending).filter((file) => files.has(file))
  })
}

/** The modules that read a file which is no module; null when that cannot be told. */
function readersOf(file: string, modules: ReadonlyMap<string, string>): string[] | null {
  const those = (has: (module: string, text: string) => boolean): string[] =>
    [...modules].filter(([module, text]) => has(module, text)).map(([module]) => module)
  const namespace = /^messages\/.+\/(\w+)\.json$/.exec(file)?.[1]
  // The file of a noun also adds to the refusals, the findings and the audit log.
  const named = new RegExp(`["\`](?:${namespace}|refusals|findings|details|audit)[".]`)
  if (namespace) return those((_, text) => named.test(text))
  const noun = nounOfSource(file)
  if (noun && file.endsWith("/area.json")) return ["tests/architecture.test.ts"]
  if (noun) return those((module) => nounOfSource(module) === noun)
  if (file.endsWith(".md") || file.startsWith("docs/")) return those((_, text) => text.includes(path.basename(file)))
  return null
}

/**
 * The tests that a change of these files can affect, among `files`. Rules and stores are found through what they import; through
 * a list of all nouns, only those that try the changed noun or the lists themselves. Journeys reach the product through a browser, so
 * those run whose noun the change reaches, or a changed page uses. A change that cannot be followed (the schema, a setting, a package)
 * affects all tests.
 */
export function affectedTests(changed: readonly string[], files: readonly string[], read: Read): string[] {
  const tests = files.filter(isTest)
  const known = new Set([...files, ...changed])
  const modules = new Map(files.filter(isModule).map((file) => [file, read(file)]))
  const uses = new Map([...modules].map(([module, text]) => [module, usedBy(module, text, known)]))
  const users = new Map<string, string[]>()
  for (const [module, used] of uses) for (const file of used) users.set(file, [...(users.get(file) ?? []), module])

  const touched = new Set(changed)
  for (const file of changed) {
    const isSetUp = file.startsWith("bin/") || (file.startsWith("tests/support/") && !users.has(file))
    const readers = isModule(file) || users.has(file) ? [] : readersOf(file, modules)
    if (isSetUp || readers === null) return tests
    for (const reader of readers) touched.add(reader)
  }
  const reachedFrom = (start: ReadonlySet<string>, stops: (file: string) => boolean): Set<string> => {
    const found = new Set(start)
    // A set also visits what is added to it meanwhile.
    for (const file of found)
      if (start.has(file) || !stops(file)) for (const user of users.get(file) ?? []) found.add(user)
    return found
  }
  const reached = reachedFrom(touched, isListOfAll)
  const throughLists = reachedFrom(touched, () => false)
  const ownNouns = new Set([...touched].map(nounOfSource).filter(Boolean))
  const isOfOwnNoun = (file: string): boolean => ownNouns.has(nounOfSource(file))
  const triesOwnNoun = (test: string): boolean =>
    nounOf(test) === "nouns" || ownNouns.has(nounOf(test)) || (uses.get(test) ?? []).some(isOfOwnNoun)

  const shown = [...reached].filter((file) => /^(?:app|components)\//.test(file))
  const usedByPages = [...touched].filter((file) => shown.includes(file)).flatMap((file) => uses.get(file) ?? [])
  const nounsShown = new Set([...reached, ...usedByPages].map(nounOfSource))
  return tests.filter((test) => {
    if (reached.has(test) || (throughLists.has(test) && triesOwnNoun(test))) return true
    if (READ_THE_TREE.test(test)) return changed.some(isProduct)
    if (nounOf(test) === "app" && projectOf(test) === "store") return shown.length > 0
    // The sweep opens every page. The other journeys there try what all pages share.
    if (nounOf(test) === "app" && projectOf(test) === "journeys")
      return test.includes("every-page") ? shown.length > 0 : shown.some((file) => touched.has(file) || isShared(file))
    if (projectOf(test) === "store") return reached.has("tests/support/store-server.ts")
    return projectOf(test) === "journeys" && nounsShown.has(nounOf(test))
  })
}
