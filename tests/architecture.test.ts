import { readdirSync, readFileSync } from "node:fs"
import { fileURLToPath } from "node:url"
import { describe, expect, test } from "vitest"
import { chainFrom, NEEDS } from "./support/architecture/areas"
import { AUDIT_READERS, readingAuditLog } from "./support/architecture/audit-readers"
import { LAWS } from "./support/architecture/laws"
import { OWN_TABLES, withOwnTable } from "./support/architecture/own-tables"
import { importsOf, modulesOf, readSources } from "./support/architecture/scan"

const root = fileURLToPath(new URL("..", import.meta.url))
const house = modulesOf(readSources(root, ["app", "components", "lib"]))

test("the house has been read", () => {
  expect(house.length).toBeGreaterThan(50)
  expect(house.flatMap(({ imports }) => imports).length).toBeGreaterThan(100)
})

test("every import of ours leads to a file", () => {
  const files = new Set(house.map(({ file }) => file))
  const lost = house.flatMap(({ file, imports }) =>
    imports
      .filter(
        ({ ours, target }) =>
          ours &&
          /^(app|components|lib)\//.test(target) &&
          !target.startsWith("lib/generated/") &&
          !/\.(json|css|wasm)$/.test(target) &&
          !files.has(target),
      )
      .map(({ target }) => `${file} → ${target}`),
  )
  expect(lost).toEqual([])
})

describe("the areas", () => {
  test("are at most 16 folders with the generated one, and no chain of them is longer than 10", () => {
    expect(NEEDS.size + 1).toBeLessThanOrEqual(16)
    expect([...NEEDS.keys()].map((area) => chainFrom(area)).filter((chain) => chain.length > 10)).toEqual([])
    expect(() => chainFrom("a", new Map(Object.entries({ a: ["b"], b: ["a"] })))).toThrow("a → b → a")
  })

  test.each([...NEEDS])("%s uses each area that it says it needs", (area, needs) => {
    const own = house.filter(({ file }) => file.startsWith(`lib/${area}/`))
    const used = new Set(own.flatMap(({ imports }) => imports.map(({ target }) => /^lib\/([^/]+)/.exec(target)?.[1])))
    expect(needs.filter((needed) => !used.has(needed))).toEqual([])
  })

  test.each([
    ["components", ["shell", "ui"]],
    ["messages/zh-CN", ["index.ts"]],
    ["tests/rules", ["app", "messages", "releases"]],
    ["tests/store", ["app", "releases"]],
    ["tests/journeys", ["app", "releases", "steps"]],
  ])("%s has the same folders", (folder, others) => {
    expect(readdirSync(`${root}/${folder}`).filter((name) => !NEEDS.has(name))).toEqual(others)
  })
})

describe("the laws of the house", () => {
  test.each(LAWS.map((law) => [law.name, law] as const))("%s", (_, law) => {
    expect(law.broken(house)).toEqual([])
  })
})

test("each file that may have its own table still has one", () => {
  expect(withOwnTable(house)).toEqual(expect.arrayContaining(Object.keys(OWN_TABLES)))
})

test("each file that may read the audit log still does", () => {
  expect(readingAuditLog(house)).toEqual(expect.arrayContaining(Object.keys(AUDIT_READERS)))
})

test("only upgrades and repairs speak of earlier releases", () => {
  const upgrades = /upgrade|repair-times|^lib\/platform\/(?:conversions\/|migrate\.ts)|^lib\/cli\/backup-load\.ts/
  const speaking = house.filter(({ source }) =>
    /(?:earl(?:y|ier)|older) releases?\b|releases? (?:up to |before )?0\.\d/i.test(source),
  )
  expect(speaking.length).toBeGreaterThan(0)
  expect(speaking.map(({ file }) => file).filter((file) => !upgrades.test(file))).toEqual([])
})

test("no page without a list of toasts shows one", () => {
  const byFile = new Map(house.map((module) => [module.file, module]))
  const reached = new Set(
    house.map(({ file }) => file).filter((file) => /^app\/(?!\(office\)|\(auth\)|api\/|layout)/.test(file)),
  )
  // It has controls only where the office's page passes them.
  byFile.delete("components/day/run-sheet/live-view.tsx")
  for (const file of reached)
    for (const { target, ours, typeOnly } of byFile.get(file)?.imports ?? []) if (ours && !typeOnly) reached.add(target)
  expect(reached.size).toBeGreaterThan(100)
  expect([...reached].filter((file) => /useToast\(/.test(byFile.get(file)?.source ?? ""))).toEqual([])
})

describe("each law notices an offender, and lets the honest one pass", () => {
  type Files = Record<string, string>
  const cases: [law: string, offender: Files, honest: Files][] = [
    [
      "layers point downwards",
      { "lib/kernel/a.ts": `import { b } from "@/lib/platform/b"` },
      { "lib/kernel/a.ts": `import { b } from "./b"` },
    ],
    [
      "layers point downwards",
      { "lib/platform/a.ts": `import type { P } from "@/lib/core/people/schema"` },
      { "lib/platform/a.ts": `import { x } from "@/lib/kernel/x"` },
    ],
    [
      "layers point downwards",
      { "lib/core/people/store.ts": `import { x } from "../../../components/ui/x"` },
      { "components/ui/y.tsx": `import { x } from "./x"` },
    ],
    [
      "layers point downwards",
      { "components/ui/x.tsx": `import { save } from "@/app/actions"` },
      { "app/page.tsx": `import { X } from "@/components/ui/x"` },
    ],
    [
      "layers point downwards",
      { "app/page.tsx": `import { main } from "@/lib/cli/main"` },
      { "lib/cli/start.ts": `import { launch } from "./launch"` },
    ],
    [
      "layers point downwards",
      {
        "lib/day/duty/queries.ts": `import { NOUNS } from "@/lib/workflows/nouns/list"`,
        "lib/workflows/nouns/list.ts": "",
      },
      {
        "lib/workflows/privacy/queries.ts": `import { NOUNS } from "@/lib/workflows/nouns/list"`,
        "lib/workflows/nouns/list.ts": "",
      },
    ],
    [
      "rules, schema and policy are pure",
      { "lib/core/people/rules/a.ts": `import { clock } from "@/lib/platform/clock"` },
      { "lib/core/people/store.ts": `import { clock } from "@/lib/platform/clock"` },
    ],
    [
      "rules, schema and policy are pure",
      { "lib/core/people/schema.ts": `import { readFile } from "node:fs/promises"` },
      { "lib/core/people/schema.ts": `import { z } from "zod"` },
    ],
    [
      "rules, schema and policy are pure",
      { "lib/core/people/policy.ts": `import { find } from "./queries/find"` },
      { "lib/core/people/policy.ts": `import type { P } from "./schema"` },
    ],
    [
      "rules, schema and policy are pure",
      { "lib/core/people/rules/token.ts": `import { randomBytes } from "node:crypto"` },
      { "lib/core/people/rules/token.ts": `import { createHash, createHmac } from "node:crypto"` },
    ],
    [
      "only queries, store and platform touch Prisma",
      { "app/page.tsx": `import type { Person } from "@/lib/generated/prisma/client"` },
      { "lib/core/people/queries/a.ts": `import type { Person } from "@/lib/generated/prisma/client"` },
    ],
    [
      "only queries, store and platform touch Prisma",
      { "lib/core/people/templates/a.ts": `import { db } from "@/lib/platform/db"` },
      { "lib/core/people/templates/a.ts": `import { reason } from "@/lib/platform/db-errors"` },
    ],
    [
      "nouns import only lower nouns",
      { "lib/core/people/rules.ts": `import { a } from "@/lib/seating/rules"` },
      { "lib/seating/rules.ts": `import { a } from "@/lib/core/people/rules"` },
    ],
    [
      "an area imports only the areas that it needs",
      { "lib/day/run-sheet/rules.ts": `import type { Bus } from "@/lib/logistics/buses/schema"` },
      { "lib/day/run-sheet/rules.ts": `import type { Task } from "@/lib/session/tasks/schema"` },
    ],
    [
      "what cuts across names no noun",
      { "lib/workflows/today/queries.ts": `import { rides } from "@/lib/cars/cars/queries/rides"` },
      { "lib/workflows/today/queries.ts": `import { plan } from "@/lib/core/meetings/queries/plan"` },
    ],
    [
      "only actions.ts revalidates",
      { "lib/core/people/store.ts": `import { revalidatePath } from "next/cache"` },
      { "app/(office)/people/actions.ts": `import { revalidatePath } from "next/cache"` },
    ],
    [
      "only platform/auth-handler.ts imports next-auth",
      { "app/page.tsx": `import { getServerSession } from "next-auth/next"` },
      { "lib/platform/auth-handler.ts": `import NextAuth from "next-auth"` },
    ],
    [
      "components have no data access",
      { "components/a/b.tsx": `import { list } from "@/lib/core/people/queries/list"` },
      { "components/a/b.tsx": `import type { Row } from "@/lib/core/people/queries/list"` },
    ],
    [
      "components have no data access",
      { "components/a/b.tsx": `import { env } from "@/lib/platform/env"` },
      { "components/a/b.tsx": `import { sort } from "@/lib/core/people/rules/sort"` },
    ],
    ["a noun has the closed set of rooms", { "lib/core/people/utils.ts": "" }, { "lib/core/people/rules/sort.ts": "" }],
    ["a noun has the closed set of rooms", { "lib/core/helpers/rules.ts": "" }, { "lib/core/venues/rules.ts": "" }],
    [
      "what has one home is not written twice",
      { "lib/core/people/rules.ts": 'const text = names.join("、")' },
      { "lib/core/people/rules.ts": "const text = listed(names, locale)" },
    ],
    [
      "what has one home is not written twice",
      { "components/a/b.tsx": 'const text = locale === "en" ? "A" : "甲"' },
      { "components/a/b.tsx": 'const text = t("a")' },
    ],
    ...[
      ['parts.join("；")', "clauses(parts, locale)"],
      ['parts.join("，")', "text.split(/[；，]/)"],
      ["<b>{field}：</b>", "<b>{field + colonOf(locale)}</b>"],
      ["<b>{room.venue.name}·{room.name}</b>", "<b>{user.name} · {user.unit}</b>"],
      ['[venue, room].join("·")', 'givenNames.join("·")'],
      ["/全体会议|全会/.test(title)", "isPlenary(meeting)"],
      ["sql`'notice:' || id`", "noticeRound(id)"],
      ["[authorId, ...row.coAuthorIds]", "authorsOf(row)"],
    ].map(([copy = "", call = ""]): [string, Files, Files] => [
      "what has one home is not written twice",
      { "components/a/b.tsx": copy },
      { "components/a/b.tsx": call },
    ]),
    [
      "no feature reads its state from the audit log",
      { "lib/session/tasks/queries/a.ts": "tx.auditEntry.findMany({ where })" },
      { "lib/core/audit/queries/a.ts": "tx.auditEntry.findMany({ where })" },
    ],
    [
      "no feature reads its state from the audit log",
      { "lib/session/tasks/queries/a.ts": 'sql`SELECT 1 FROM "Task" JOIN "AuditEntry" entry ON true`' },
      { "lib/session/tasks/store/a.ts": 'insertRows("AuditEntry", rows)' },
    ],
    ["a list of records is a List", { "components/a/b.tsx": "<table>" }, { "components/a/b.tsx": "<List />" }],
    [
      "no file is longer than 300 lines",
      { "lib/core/people/store.ts": "\n".repeat(301) },
      { "lib/core/people/store.ts": "\n".repeat(300) },
    ],
    [
      "functions have at most 120 lines and 12 unexplained props",
      { "components/a/b.tsx": `export function B() {\n${"  a()\n".repeat(119)}}\n` },
      { "components/a/b.tsx": `function A() {\n${"  a()\n".repeat(118)}}\n\nconst b = () =>\n  a()\n` },
    ],
    [
      "functions have at most 120 lines and 12 unexplained props",
      {
        "lib/core/people/store.ts": `export const save = (a: A) =>\n  inTransaction(async () => {\n${"    b()\n".repeat(118)}  })\n`,
      },
      { "lib/core/people/schema.ts": `export const TABLE = {\n${"  a: 1,\n".repeat(119)}}\n` },
    ],
    [
      "functions have at most 120 lines and 12 unexplained props",
      { "lib/core/people/rules.ts": `export const TABLE = {\n  a: () => {\n${"    b()\n".repeat(119)}  },\n}\n` },
      { "lib/core/people/rules.ts": `export const TABLE = {\n${"  a: () => b(),\n".repeat(200)}}\n` },
    ],
    [
      "functions have at most 120 lines and 12 unexplained props",
      { "components/a/b.tsx": `type Props = {\n${"  a: string\n".repeat(13)}}\n` },
      { "components/a/b.tsx": `type Props = {\n${"  a: string\n".repeat(12)}  /** Why. */\n  b: string\n}\n` },
    ],
    [
      "functions have at most 120 lines and 12 unexplained props",
      { "components/a/b.tsx": `export function B({\n  a,\n}: {\n${"  a: string\n".repeat(13)}}) {\n  return a\n}\n` },
      { "components/a/b.tsx": `export function B({\n  a,\n}: {\n  a: {\n${"    b: string\n".repeat(13)}  }\n}) {}\n` },
    ],
    [
      "severities are compared by lib/kernel/severity.ts alone",
      { "lib/core/people/rules.ts": `found.filter(({ severity }) => severity !== "warning")` },
      {
        "lib/core/people/rules.ts": `found.filter(blocksPublishing)`,
        "lib/kernel/sheets/import.ts": `severity === "warning"`,
      },
    ],
    ["values are written one by one", { "lib/a.ts": "f({ ...{ a, b }, c })" }, { "lib/a.ts": "f({ ...rest, c })" }],
    [
      "values are written one by one",
      { "lib/a.ts": "const [a, b] = [await f(), await g()]" },
      { "lib/a.ts": "const [a, b] = [x, y].map(f)" },
    ],
    ...[
      ["seats.map((one) => one.id)", "seats.map((seat) => seat.one)"],
      ["const { reply: said = 1 } = row", "const { said = 1 } = row"],
      ["for (const [, held] of holds) use(held)", "use({ held: true }) // const held = 1"],
      ["function told() {}", "const rules = { told() {} }"],
      ["function f({ id, ...mine }: Row) {}", "function f({ id, mine }: Row) {}"],
      ["type Go = (here: string) => void", "type Tab = { here: boolean }"],
    ].map(([vague = "", plain = ""]): [string, Files, Files] => [
      "variables, parameters and functions say what they are",
      { "lib/a.ts": vague },
      { "lib/a.ts": plain },
    ]),
    [
      "nothing is in the source for tests alone",
      { "lib/a.ts": "/** Like a. */\nexport const a = 1\nexport const b = 2", "lib/b.ts": `import { b } from "./a"` },
      { "lib/a.ts": "export const a = 1\nexport const b = a", "lib/b.ts": `import { b } from "./a"` },
    ],
    [
      "related rows are counted by groupBy or count",
      { "lib/core/people/queries/a.ts": `select: { _count: { select: { rooms: true } } }` },
      { "lib/core/people/queries/a.ts": `groupBy({ by: ["venueId"], where, _count: true })` },
    ],
    [
      "no file imports itself in a circle",
      { "lib/a.ts": `import { b } from "./b"`, "lib/b.ts": `export * from "./a"` },
      { "lib/a.ts": `import { b } from "./b"`, "lib/b.ts": "" },
    ],
    [
      "no file imports itself in a circle",
      { "lib/a.ts": `import { b } from "./b"`, "lib/b.ts": `import type { a } from "./a"` },
      { "lib/a.ts": `import { b } from "./b"`, "lib/b.ts": `import type { c } from "./c"`, "lib/c.ts": "" },
    ],
  ]
  test.each(cases)("%s %#", (name, offender, honest) => {
    const law = LAWS.find((candidate) => candidate.name === name)
    expect(law?.broken(modulesOf(new Map(Object.entries(offender)))), "the offender").not.toEqual([])
    expect(law?.broken(modulesOf(new Map(Object.entries(honest)))), "the honest one").toEqual([])
  })
})

test("imports are found in every form they are written in", () => {
  const source = [
    `import "./side"`,
    `import type { A } from "a"`,
    `import { type B, type C } from "b"`,
    `import D, {\n  type E,\n  f,\n} from "d"`,
    `import * as g from 'g'`,
    `export { h } from "h"`,
    `export const text = "no"`,
    `// import { no } from "comment"`,
    `/** import { no } from "comment" */`,
    `const i = await import("i")`,
    `type J = typeof import("j")`,
  ].join("\n")
  expect(
    importsOf(source)
      .map(({ specifier, typeOnly }) => `${specifier}${typeOnly ? " (type)" : ""}`)
      .sort(),
  ).toEqual(["./side", "a (type)", "b (type)", "d", "g", "h", "i", "j (type)"])
})

test("a test that replaces a module loads the modules anew, before and after, because files share them", () => {
  const replacing = readdirSync(`${root}/tests`, { recursive: true, encoding: "utf8" })
    .filter((file) => /\.tsx?$/.test(file))
    .map((file) => ({ file, source: readFileSync(`${root}/tests/${file}`, "utf8") }))
    .filter(({ source }) => /^vi\.mock\(/m.test(source))
  expect(replacing.length).toBeGreaterThan(2)
  expect(
    replacing.filter(({ source }) => source.split("vi.resetModules()").length < 3).map(({ file }) => file),
  ).toEqual([])
})
