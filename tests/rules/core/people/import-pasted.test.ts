import { expect, test } from "vitest"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { planOf, tablesOf } from "./sample"

function peopleOf(tables: Table[]): string[] {
  const { create, errors } = planOf(tables)
  return [...create.map(({ values }) => `${values.name} ${values.phone}`.trim()), ...(errors > 0 ? ["errors"] : [])]
}
const BOTH = ["何立秋 13800138000", "罗小雪 13900139000"]

test.each<[string, string, string[]]>([
  ["names in a fence", "```\n何立秋\n罗小雪\n```", ["何立秋", "罗小雪"]],
  ["a column in a fence", "```text\n姓名\n何立秋\n罗小雪\n```", ["何立秋", "罗小雪"]],
  ["values in a fence", "```csv\n姓名,手机\n何立秋,13800138000\n罗小雪,13900139000\n```", BOTH],
  ["one row in a fence of tildes", "~~~csv\n姓名,手机\n何立秋,13800138000\n~~~\n", ["何立秋 13800138000"]],
  ["a table in a fence", "```\n|姓名|手机|\n|---|---|\n|何立秋|13800138000|\n|罗小雪|13900139000|\n```", BOTH],
  ["thousands in quotes", '姓名,手机\n何立秋,"13,800,138,000"\n罗小雪,"13,900,139,000.00"', BOTH],
  ["thousands between tabs", "姓名\t手机\n何立秋\t13,800,138,000\n罗小雪\t8,613,900,139,000", BOTH],
  ["thousands without a header", "何立秋\t13,800,138,000\n罗小雪\t13,900,139,000", BOTH],
  ["thousands in typed lines", "何立秋 13,800,138,000\n罗小雪 13,900,139,000", BOTH],
  ["thousands below a typed header", "姓名 手机\n何立秋 13,800,138,000\n罗小雪 13,900,139,000", BOTH],
  ["two numbers, which are no thousands", "姓名\t手机\n何立秋\t13800138000,13900139000", ["何立秋 13800138000"]],
])("pasted text is read whole: %s", async (_, text, people) => {
  expect(peopleOf(await tablesOf("粘贴的内容.txt", Buffer.from(text)))).toEqual(people)
})

test("a fence in a cell of a workbook is nobody", () => {
  expect(peopleOf([{ sheet: "Sheet1", rows: [["```"], ["姓名"], ["何立秋"], ["```"]] }])).toEqual(["何立秋"])
})
