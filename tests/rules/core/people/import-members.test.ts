import { expect, test } from "vitest"
import { readPeople } from "@/tests/support/imports/lists/people"
import { sheetOf } from "@/tests/support/imports/read"
import { carriedOut, planOf } from "./sample"

const HEAD = "序号|姓名|性别|单位|手机"
const listOf = (rows: string) => [sheetOf(`${HEAD}\n${rows}`)]
const body = (rows: string) => ({ ...carriedOut(planOf(listOf(rows))), of: "body" as const })
const MEMBERS = body("1|何立秋|男|财政局|13800000001\n2|王伟|男|水利局|13800000002\n3|王伟|男|林业局|13800000003")

test.each([
  ["another unit", listOf("1|何立秋|男|教育局|")],
  ["another unit and place in the list", listOf("7|何立秋|男|教育局|")],
  ["another phone and no unit", [sheetOf("姓名|手机\n何立秋|13900000009")]],
])("the only member of a name is meant by a row with %s, which is stated", (_, tables) => {
  const { open, rows, preview } = readPeople(tables, MEMBERS)
  expect([open, rows.map(({ status }) => status)]).toEqual([[], ["update"]])
  const { key } = preview.questions.find(({ code }) => code === "same_member")
  expect(readPeople(tables, MEMBERS, { [key]: "otherPerson" }).rows[0].status).toBe("create")
})

test.each(["1|何立秋|女|教育局|", "1|何立秋|男|教育局|13900000009"])("%s may be somebody else", (row) => {
  expect(readPeople(listOf(row), MEMBERS).open).toMatchObject([{ code: "listed_person" }])
})

test("namesakes are offered with their unit and the last digits of their phone", () => {
  const [{ options }] = readPeople([sheetOf("姓名|性别\n王伟|男")], MEMBERS).open
  expect(options.slice(0, 2).map(({ label }) => label)).toEqual([
    "王伟 · 水利局 · ****0002",
    "王伟 · 林业局 · ****0003",
  ])
})
