import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { readTables } from "@/lib/platform/xlsx"
import { deathIn } from "@/lib/veterans/rules/import/death"
import { readRoll } from "@/tests/support/imports/lists/veterans"
import { sheetOf } from "@/tests/support/imports/read"

const ledger = async (name: string) => {
  const read = await readTables({ name, bytes: readFileSync(`tests/fixtures/ledgers/${name}`) })
  if (!read.ok) throw new Error(read.refusal.code)
  return [...read.value]
}

test("those who have died are left out and named", async () => {
  const { writes, rows, open } = readRoll(await ledger("veterans-dead.xlsx"))
  expect([open, writes.map(({ name }) => name)]).toEqual([[], ["邵德昌"]])
  expect(rows.filter(({ status }) => status === "skipped").map(({ cells }) => cells[0])).toEqual([
    "郝守仁",
    "苗桂芳",
    "窦长林",
  ])
})

test("an emergency contact is no veteran", async () => {
  const { writes, open } = readRoll(await ledger("veterans-contact.xlsx"))
  expect([open, writes]).toMatchObject([[], [{ name: "郝守仁", details: { household: "郝小军 13900002222" } }]])
  expect(writes[0].person).toEqual({ sex: "MALE" })
})

test.each([
  ["2025.3 逝世", "own"],
  ["已故老干部名单", "own"],
  ["丈夫2020年去世", null],
  ["已故老干部遗属名单", null],
  ["离退休干部名册（不含已故人员）", null],
  ["与女儿同住，2025年去世", "perhaps"],
])("the death in %s is %s", (text, expected) => expect(deathIn(text)).toBe(expected))

test("离休 and 退休 are read from a column of kinds and from a group's row, and what is unclear is asked", () => {
  const kinds = (text: string) =>
    readRoll([sheetOf(text)]).writes.map(({ details }) => `${details.retirement} ${details.benefits}`)
  expect(kinds("姓名|类别|享受待遇\n郝守仁|离休|副厅级\n邵德昌|退休干部")).toEqual(["honoured 副厅级", "ordinary "])
  expect(kinds("离退休干部名册\n姓名|性别\n一、离休干部\n郝守仁|男\n二、退休干部\n邵德昌|男")).toEqual([
    "honoured ",
    "ordinary ",
  ])
  const { open } = readRoll([sheetOf("姓名|出生年月|备注\n郝守仁|#1938.1\n邵德昌||与女儿同住，2025年去世")])
  expect(open.map(({ code }) => code)).toEqual(["birth_zero", "own_death"])
})

test("a column about health is never kept, whatever the user chooses", () => {
  const tables = [sheetOf("姓名|慢性病|血压|党支部\n郝守仁|糖尿病|偏高|第一支部")]
  const answers = { "column:血压": "*keep" }
  const kept = { keptColumns: [{ heading: "党支部", text: "第一支部" }] }
  expect(readRoll(tables, { answers }).writes).toMatchObject([{ health: "慢性病：糖尿病\n血压：偏高", details: kept }])
  expect(readRoll(tables, { answers, office: { health: null } }).writes).toMatchObject([{ health: "", details: kept }])
})

test("a number is taken out of an address, and 离休 is read behind a post", () => {
  const { writes, open } = readRoll([
    sheetOf(`姓名|原职务|住址及电话
郝守仁|原主任（离休）|北正街21号 13872020201
邵德昌|原主任（退休前借调）|锦绣苑3-201（电话：0717-6223399）
苗桂芳|原主任|河西路7号 儿子13872020203`),
  ])
  expect(open).toEqual([])
  expect(
    writes.map(({ person, details }) => [details.address, person.phone?.slice(-7), details.retirement === "honoured"]),
  ).toEqual([
    ["北正街21号", "2020201", true],
    ["锦绣苑3-201", "6223399", false],
    ["河西路7号 儿子13872020203", undefined, false],
  ])
})

test("somebody on the roll whom the file marks as dead is named apart from those whom it lacks", () => {
  const veterans = ["郝守仁", "邵德昌"].map((name) => ({
    personId: name,
    memberId: name,
    name,
    diedOn: null,
    untilDay: null,
  }))
  const { preview, problems } = readRoll([sheetOf("姓名|性别\n郝守仁（已故）|男\n窦长林（已故）|男")], {
    office: { veterans },
  })
  expect(problems).toEqual(["row_gone", "death_not_entered", "row_gone"])
  expect(preview.notes.map(({ code, data }) => [code, data.names.list])).toEqual([
    ["veterans_dead_on_roll", ["郝守仁"]],
    ["veterans_missing", ["邵德昌"]],
  ])
})

test("a number in an address with a relative behind it is the family's", () => {
  const [{ person, details }] = readRoll([sheetOf("姓名|住址及电话\n郝守仁|桂花巷6号↵13500005003（儿子）")]).writes
  expect([person.phone, details.address, details.household]).toEqual([undefined, "桂花巷6号", "13500005003（儿子）"])
})

test("a word of a typed line for which the roll has no field joins the remark", () => {
  const lines = ["何立秋 男 回族", "罗小雪 女"]
  const { writes } = readRoll([{ sheet: "", rows: lines.map((line) => [line]), lines }])
  expect(writes[0].details).toMatchObject({ remark: "回族" })
})
