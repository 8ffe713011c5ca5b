import { expect, test } from "vitest"
import { LOCALES } from "@/lib/kernel/locale"
import { PER_MINUTE } from "@/lib/platform/delegate-form"
import { wordsFor } from "@/lib/platform/messages"
import { postLimits, typedFields, typedLimits } from "../../support/limits/doors"
import { type InputLimit, LIMIT_TABLES } from "../../support/limits/table"

const HEAD = `# Limits

Huiwu rejects any input that exceeds a limit below, and the error message states the limit. A command then exits with code 2.
1 MB is 1,048,576 bytes. This page is generated from the code by \`npx vitest run --project rules limits-page -u\`.
`
const JSON_FILES = `
## How JSON is read

| what a file has | what happens |
| --- | --- |
| UTF-8, UTF-16, or another [encoding that is detected](lists.md#text-encodings) | it is read |
| a number in quotes; a comma after the last entry | it is read |
| an unknown key that is a known one misspelt, or holds a list or an object of data | refused, with the key and its line |
| any other unknown key, such as \`title\` or \`备注\` | ignored, with a warning on stderr |
| a key twice with different values | refused, with the key and its line |

In \`arrange\` problems and seating plans, an unknown key is rejected only if it looks misspelt. Absence rules, event files and pretix seating plans
allow no unknown keys. In schedules exported by other software, unneeded keys are ignored without a warning.
`
const COLUMNS = ["input", "size", "rows", "nesting", "rate"] as const

function tableOf(limits: readonly InputLimit[]): string {
  const columns = COLUMNS.filter((column) => limits.some((limit) => limit[column] !== undefined))
  const rows = [columns, columns.map(() => "---"), ...limits.map((limit) => columns.map((key) => limit[key] ?? ""))]
  return rows.map((cells) => `| ${cells.join(" | ")} |\n`).join("")
}

test("docs/reference/limits.md states the limits that the code has", async () => {
  const all = { ...LIMIT_TABLES, "Posts to routes": await postLimits(), "Typed text": await typedLimits() }
  const tables = Object.entries(all).map(([heading, limits]) => `\n## ${heading}\n\n${tableOf(limits)}`)
  await expect(HEAD + tables.join("") + JSON_FILES).toMatchFileSnapshot("../../../docs/reference/limits.md")
})

test("every text and every list that an action or a form takes has a limit of its own", async () => {
  const fields = await typedFields()
  expect(fields.length).toBeGreaterThan(500)
  expect(fields.filter(({ most }) => most === null).map(({ place }) => place)).toEqual([])
})

test.each(LOCALES)("who sends too many forms is told the rate: %s", (locale) => {
  expect(wordsFor(locale, "refusals")("too_many_forms")).toContain(String(PER_MINUTE))
})
