import { NEEDS } from "./areas"
import { AUDIT_READERS, readingAuditLog } from "./audit-readers"
import { functionsOf, unexplainedProps } from "./functions"
import { vagueNames } from "./names"
import { secondCopies } from "./one-home"
import { OWN_TABLES, withOwnTable } from "./own-tables"
import { FIRST_TO_ASK, floorOf, type Place, PURE_ROOMS, placeOf, ROOMS } from "./place"
import type { Import, Module } from "./scan"
import { STILL_TOO_LONG } from "./still-too-long"
import { unusedValues } from "./unused"

type Law = { readonly name: string; readonly broken: (modules: readonly Module[]) => string[] }

const isPrisma = (target: string): boolean =>
  target.startsWith("lib/generated/prisma/") ||
  target.startsWith("@prisma/") ||
  target === "prisma" ||
  /^lib\/platform\/db(\.ts)?$/.test(target)

/** A law about single imports: says what is wrong with one, or nothing. */
const eachImport = (
  name: string,
  judge: (from: Place, file: string, used: Import, to: Place) => string | null,
): Law => ({
  name,
  broken: (modules) =>
    modules.flatMap(({ file, imports }) =>
      imports.flatMap((used) => {
        const words = judge(placeOf(file), file, used, placeOf(used.ours ? used.target : ""))
        return words ? [`${file} imports ${used.target}: ${words}`] : []
      }),
    ),
})

const layers = eachImport("layers point downwards", (from, file, used, to) => {
  if (!used.ours) return null
  if (from.tier === "kernel" && to.tier !== "kernel") return "the kernel is pure and imports nothing of ours"
  if (
    /^lib\/workflows\/nouns\/(list|tables|answers\/.+)\.ts$/.test(used.target) &&
    from.tier !== "app" &&
    from.tier !== "cli" &&
    from.tier !== "nouns"
  )
    return floorOf(from.noun) < floorOf(FIRST_TO_ASK) ? "only a part that cuts across asks the list of nouns" : null
  if (from.tier === "platform" && (to.tier === "noun" || to.tier === "nouns"))
    return "the platform knows no noun; let the noun's store call it"
  if (file.startsWith("lib/") && (to.tier === "app" || to.tier === "components"))
    return "lib knows neither pages nor components; pass what it needs"
  if (from.tier === "components" && to.tier === "app") return "components know no page; take the action as a prop"
  if (to.tier === "cli" && from.tier !== "cli") return "only the command line uses lib/cli"
  return null
})

const purity = eachImport("rules, schema and policy are pure", (from, _, used, to) => {
  if (from.tier !== "noun" || !PURE_ROOMS.includes(from.room)) return null
  if (to.tier === "platform" || to.tier === "generated")
    return "plain values in, plain values out; the store or query loads what the rule needs"
  if (to.tier === "noun" && !PURE_ROOMS.includes(to.room)) return `a ${from.room} file must not reach into ${to.room}`
  // A hash is a plain function of its input; random bytes are not.
  if (used.target === "node:crypto" && /^\{( ?(createHash|createHmac),?)+ ?\}$/.test(used.names)) return null
  if (!used.ours && /^(node:|@prisma|pg$|next($|\/)|next-auth|react($|\/))/.test(used.target))
    return "no I/O and no framework in pure files"
  return null
})

const prisma = eachImport("only queries, store and platform touch Prisma", (from, _, used) => {
  if (!isPrisma(used.target)) return null
  // The contract of the nouns names the transaction that it passes on.
  if (from.tier === "nouns" && used.typeOnly) return null
  // The command line opens and closes the client, and loads the sample through it.
  if (from.tier === "cli" && used.target === "lib/platform/db.ts") return null
  if (from.tier === "platform" || (from.tier === "noun" && ["queries", "store"].includes(from.room))) return null
  return "ask a query or a store instead"
})

const nouns = eachImport("nouns import only lower nouns", (from, _, used, to) => {
  if (from.tier !== "noun" || to.tier !== "noun" || !used.ours || from.noun === to.noun) return null
  if (floorOf(to.noun) <= floorOf(from.noun)) return null
  return `“${to.noun}” stands above “${from.noun}”; move what both need down, or let “${to.noun}” do the work`
})

const areas = eachImport("an area imports only the areas that it needs", (from, _, __, to) => {
  if (!from.area || !to.area || to.tier === "generated" || from.area === to.area) return null
  if (NEEDS.get(from.area)?.includes(to.area)) return null
  return `lib/${from.area}/area.json does not name “${to.area}”; move what both need down`
})

/** Of the nouns outside core, these may use only one another and the stream of findings. */
const NAME_NO_NOUN = ["today", "inbox", "search", "privacy", "event-file", "reminders", "jobs"]

const across = eachImport("what cuts across names no noun", (from, file, _, to) => {
  const cuts = NAME_NO_NOUN.includes(from.noun) || file === "app/s/[token]/route.tsx"
  if (!cuts || to.tier !== "noun" || to.area === "core") return null
  return [...NAME_NO_NOUN, "readiness", "personal-page"].includes(to.noun)
    ? null
    : "ask a list of lib/workflows/nouns/answers"
})

const revalidation = eachImport("only actions.ts revalidates", (_, file, used) => {
  if (used.target !== "next/cache" || !/revalidate|updateTag|refresh/.test(used.names)) return null
  return /^app\/.*\/?actions\.ts$/.test(file) ? null : "revalidate in the app/**/actions.ts that calls this"
})

const AUTH = ["lib/platform/auth-handler.ts", "lib/platform/session-token.ts"]

const auth = eachImport("only platform/auth-handler.ts imports next-auth", (_, file, used) => {
  if (used.ours || !/^next-auth($|\/)/.test(used.target)) return null
  return AUTH.includes(file) || file.startsWith("app/api/auth/") ? null : "go through lib/platform/auth.ts"
})

const components = eachImport("components have no data access", (from, _, used, to) => {
  if (from.tier !== "components" || used.typeOnly) return null
  if (to.tier === "platform") return "the page loads it and passes it on (import type is fine)"
  if (to.tier === "noun" && ["queries", "store"].includes(to.room))
    return "the page loads it and passes it on (import type is fine)"
  return null
})

const rooms: Law = {
  name: "a noun has the closed set of rooms",
  broken: (modules) =>
    modules.flatMap(({ file }) => {
      const { tier, noun, room } = placeOf(file)
      if (tier !== "noun") return []
      if (floorOf(noun) < 0) return [`${file}: “${noun}” is not in lib/workflows/nouns/list.ts`]
      return ROOMS.includes(room) ? [] : [`${file}: a noun has only ${ROOMS.join(", ")} — as a file or a folder`]
    }),
}

const size: Law = {
  name: "no file is longer than 300 lines",
  broken: (modules) =>
    modules
      .filter(({ file, lines }) => lines > 300 && placeOf(file).room !== "data")
      .map(({ file, lines }) => `${file} has ${lines} lines: it holds more than one thing`),
}

const functions: Law = {
  name: "functions have at most 120 lines and 12 unexplained props",
  broken: (modules) =>
    modules.flatMap(({ file, source }) => {
      const long = functionsOf(source)
        .filter(({ lines }) => lines > 120)
        .map(({ name, lines }) => `${file}: ${name} has ${lines} lines; give its parts names of their own`)
      const wide = unexplainedProps(source)
        .filter(({ props }) => props > 12)
        .map(({ name, props }) => `${file}: ${name} has ${props} props without a docstring; group or explain them`)
      const found = [...long, ...wide]
      if (!STILL_TOO_LONG.includes(file)) return found
      return found.length > 0 ? [] : [`${file} is clean: take it off tests/support/architecture/still-too-long.ts`]
    }),
}

/** Problems of imported files have severities of their own (lib/kernel/sheets/import.ts). */
const severities: Law = {
  name: "severities are compared by lib/kernel/severity.ts alone",
  broken: (modules) =>
    modules.flatMap(({ file, source }) => {
      if (file === "lib/kernel/severity.ts" || file.includes("import")) return []
      const compared = /severity\)?\s*[!=]==\s*"(?:blocksSaving|blocksPublishing|warning|hidden)"/.exec(source)
      return compared ? [`${file}: ${compared[0]}; ask blocksPublishing(finding) or another of its predicates`] : []
    }),
}

const cycles: Law = {
  name: "no file imports itself in a circle",
  broken: (modules) => {
    const next = new Map(
      modules.map(({ file, imports }) => [file, imports.filter(({ ours }) => ours).map(({ target }) => target)]),
    )
    const done = new Set<string>()
    const found: string[] = []
    const visit = (file: string, trail: readonly string[]): void => {
      const at = trail.indexOf(file)
      if (at >= 0) found.push([...trail.slice(at), file].join(" → "))
      if (at >= 0 || done.has(file)) return
      for (const target of next.get(file) ?? []) visit(target, [...trail, file])
      done.add(file)
    }
    for (const file of next.keys()) visit(file, [])
    return found
  },
}

const homes: Law = { name: "what has one home is not written twice", broken: secondCopies }

const unused: Law = { name: "nothing is in the source for tests alone", broken: unusedValues }

const names: Law = { name: "variables, parameters and functions say what they are", broken: vagueNames }

/** `_count: { select }` groups the whole table of the relation, however few rows are asked for. */
const counts: Law = {
  name: "related rows are counted by groupBy or count",
  broken: (modules) => modules.flatMap(({ file, source }) => (/_count: \{ select:/.test(source) ? [file] : [])),
}

/** `{ ...{ a, b } }` and `const [a, b] = [1, 2]` only save lines. */
const PACKED = /(?<!\{)\.\.\.\{\s|\b(?:const|let) \[\w+(?:, \w+)+\] = \[(?!\.\.\.)[^[\]]*\]$/m
const plain: Law = {
  name: "values are written one by one",
  broken: (modules) => modules.flatMap(({ file, source }) => (PACKED.test(source) ? [file] : [])),
}

const lists: Law = {
  name: "a list of records is a List",
  broken: (modules) =>
    withOwnTable(modules)
      .filter((file) => !(file in OWN_TABLES))
      .map((file) => `${file} has its own <table>: use List, or give the reason in own-tables.ts`),
}

const auditLog: Law = {
  name: "no feature reads its state from the audit log",
  broken: (modules) =>
    readingAuditLog(modules)
      .filter((file) => !(file in AUDIT_READERS))
      .map(
        (file) =>
          `${file} reads the audit log: store what it needs in a column, or give the reason in audit-readers.ts`,
      ),
}

export const LAWS: readonly Law[] = [
  plain,
  layers,
  purity,
  prisma,
  nouns,
  areas,
  across,
  revalidation,
  auth,
  components,
  rooms,
  size,
  functions,
  severities,
  homes,
  lists,
  auditLog,
  names,
  unused,
  counts,
  cycles,
]
