import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { UNTIL_FIRST_FAULT } from "@/lib/kernel/first-fault"
import { bulkOf } from "@/lib/kernel/json/read"
import { PAGE_LIMITS } from "@/lib/workflows/event-file/rules/bulk"
import { parseEventFile } from "@/lib/workflows/event-file/rules/read"
import { fileTables } from "@/lib/workflows/event-file/schema/tables"

const text = readFileSync("tests/fixtures/frozen/event-1.json", "utf8")
/** The file without the marks of its tasks, which become columns, and without the schedules, which are computed. */
const stored = { ...JSON.parse(text), version: 2 }
delete stored.tables.Itinerary
for (const task of stored.tables.Task) delete task.told
const times = (count: number, item: (at: number) => string): string =>
  Array.from({ length: count }, (_, at) => item(at)).join(",")

test("a file of version 1 reads whole, with its signed letter", () => {
  expect(stored.tables.Letter[0].paper.tables).toHaveLength(4)
  expect(parseEventFile(text)).toMatchObject({ ok: true, value: stored })
})

test("a file that was edited by hand reads with a number in quotes and a trailing comma", () => {
  const edited = text.replace(/"position": ?(\d+)/, '"position":"$1"').replace(/\}\s*$/, ",}")
  expect(edited).toMatch(/"position":"\d+"/)
  expect(parseEventFile(edited)).toMatchObject({ ok: true, value: stored })
})

test.each([
  ["an event", () => text, false],
  ["many rows", () => `[${times(50_000, () => `{${times(12, (at) => `"k${at}":0`)}}`)}]`, false],
  ["brackets in a text", () => JSON.stringify([`\\"${"[,".repeat(900_000)}`]), false],
  ["too many values", () => `[${times(70_000, () => `{${times(12, (at) => `"k${at}":0`)}}`)}]`, true],
  ["a long list behind a backslash", () => `["\\\\",${times(150_001, () => "0")}]`, true],
  ["a wide object", () => `{${times(20_001, (at) => `"k${at}":0`)}}`, true],
  ["lists in lists", () => "[".repeat(101), true],
])("%s: too bulky for a page?", (_, make, bulky) => {
  expect(bulkOf(make(), PAGE_LIMITS) !== null).toBe(bulky)
})

test.each([
  ["without fields", {}],
  ["with a wrong id", { id: "x", name: "李龚" }],
])("of a thousand rows %s only the first is looked at", (_, row) => {
  const tables = { ...stored.tables, Person: Array(1000).fill(row) }
  const issues = fileTables.safeParse(tables, UNTIL_FIRST_FAULT).error?.issues ?? []
  expect(new Set(issues.map(({ path }) => path[1]))).toEqual(new Set([0]))
})
