import { expect, it } from "vitest"
import { z } from "zod"
import { readInput } from "@/lib/platform/input"

const lines = z.string().transform((text) => text.split("\n"))
const ask = z.object({ steps: lines, rows: z.array(z.object({ name: z.string(), notes: lines })) })

it.each([
  [{ steps: "a\nb\0\nc\0", rows: [] }, ["steps"]],
  [{ steps: "a", rows: [{ name: "\0", notes: "\ud800" }] }, ["rows.0.name", "rows.0.notes"]],
])("a text that cannot be stored is named by the field it was typed into %#", (input, fields) => {
  expect(readInput(ask, input)).toEqual({ ok: false, refusal: { code: "bad_input", fields } })
})

it.each([
  [z.string().max(3), "四个字符", "string"],
  [z.array(z.number()).max(3), [1, 2, 3, 4], "array"],
])("a refusal names the limit that was passed", (field, value, what) => {
  expect(readInput(z.object({ field }), { field: value })).toEqual({
    ok: false,
    refusal: { code: "bad_input", fields: ["field"], overLimit: ["field"], what, most: 3 },
  })
})
