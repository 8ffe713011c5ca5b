import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterAll, expect, it } from "vitest"
import { run } from "@/lib/cli/suggestions"
import { entriesOf } from "@/lib/deputies/replies/rules/ledger/cells"
import { readTables } from "@/lib/platform/xlsx"
import { commandOf } from "@/tests/support/command"
import { encode } from "@/tests/support/encode"
import { readSuggestions } from "@/tests/support/imports/lists/suggestions"
import { sheetOf } from "@/tests/support/imports/read"

const folder = mkdtempSync(path.join(tmpdir(), "huiwu-ledger-"))
afterAll(() => rmSync(folder, { recursive: true }))

const HEAD = "编号,标题,领衔代表,主办单位,会办单位,交办日期,答复日期,办理类别,满意度\n"
const NOTHING = { late: [], overdue: [], again: [] }

async function judged(content: string | Uint8Array, on = "2026-08-01", name = "ledger.csv") {
  const file = path.join(folder, name)
  writeFileSync(file, content)
  const { code, out, err } = await commandOf(run)("--file", file, "--on", on, "--json")
  return { code, found: out === "" ? null : JSON.parse(out), err }
}
const row = (handedOn: string, answeredOn = "", rating = "") =>
  `${HEAD}7,关于修路的建议,王伟,交通局,,${handedOn},${answeredOn},,${rating}\n`

it("prints exactly the stated fields", async () => {
  const ledger = `2026年代表建议办理台账\n\n${HEAD}一、城建类
001,关于修路的建议,王伟,交通局,财政局、自然资源局,2026-03-10,2026-06-10,A,满意
002,关于供水的建议,李娜,水利局,,2026-03-10,2026-06-11,B,基本满意
003,关于托育的建议,张敏,卫健局,,2026-03-10,未答复,,
004,关于停车的建议,刘洋,城管局,,2026-03-10,2026-05-06,C,不满意
005,关于路灯的建议,陈静,城管局,,2026-07-01,,,
006,关于电梯的建议,杨帆,,,,,,
合计,6件\n填表人：赵磊`
  const { code, found } = await judged(ledger)
  expect([code, JSON.stringify(found)]).toEqual([
    1,
    '{"total":6,"answered":3,"late":["002"],"overdue":["003"],"again":["004"]}',
  ])
})

it.each([
  ["the last day itself is in time", "2026-03-10", "2026-06-10", "2026-06-11"],
  ["a month without that date ends on its last day", "2024-11-30", "2025-02-28", "2025-03-01"],
  ["an end on Saturday moves to Monday", "2026-03-06", "2026-06-08", "2026-06-09"],
  ["an end in a holiday moves behind it", "2026-07-01", "2026-10-08", "2026-10-09"],
])("%s", async (_, handedOn, last, next) => {
  expect(await judged(row(handedOn), last)).toMatchObject({ code: 0, found: NOTHING })
  expect(await judged(row(handedOn), next)).toMatchObject({ code: 1, found: { overdue: ["7"] } })
  expect(await judged(row(handedOn, last), next)).toMatchObject({ code: 0, found: { answered: 1 } })
  expect(await judged(row(handedOn, next), next)).toMatchObject({ code: 1, found: { late: ["7"], overdue: [] } })
})

it.each([
  ["2026年3月10日", "2026年6月11日"],
  ["2026.3.10", "2026.06.11"],
  ["2026/3/10 0:00", "2026/6/11 14:30"],
  ["20260310", "20260611"],
  ["46091", "46184"],
  ["二〇二六年三月十日", "２０２６－６－１１"],
  ["3月10日", "6月11日"],
  ["2026-03-10", "2026-06-11；2026-07-20"],
])("reads %s and %s", async (handedOn, answeredOn) => {
  expect((await judged(row(handedOn, answeredOn))).found).toEqual({ ...NOTHING, total: 1, answered: 1, late: ["7"] })
})

it.each([
  ["不满意", ["7"]],
  ["不 满 意", ["7"]],
  ["态度满意；结果不满意", ["7"]],
  ["基本满意", []],
  ["非常满意", []],
  ["未评价", []],
])("the rating %s", async (rating, again) => {
  expect((await judged(row("2026-03-10", "2026-04-01", rating))).found.again).toEqual(again)
})

it("counts as of the day: a later reply is not there yet, and that is said", async () => {
  const { found, err } = await judged(row("2026-03-10", "2026-07-20", "不满意"), "2026-07-01")
  expect(found).toEqual({ ...NOTHING, total: 1, answered: 0, overdue: ["7"] })
  expect(err).toContain("晚于 2026-07-01")
})

it("takes the rows of several units as one item, whether merged or left blank", async () => {
  const text = `${row("2026-03-10", "2026-05-06")},,,水利局,,,,,\n,,,,财政局,,,,\n`
  const cells = (...texts: string[]) => texts.map((cell) => `<td>${cell}</td>`).join("")
  const merged = `<table><tr><td colspan=5>台账</td></tr><tr>${cells("编号", "标题", "主办单位", "交办日期", "答复日期")}</tr>
    <tr><td rowspan=2>7</td><td rowspan=2>关于修路的建议</td>${cells("交通局")}<td rowspan=2>2026-03-10</td>${cells("2026-05-06")}</tr>
    <tr>${cells("水利局", "")}</tr></table>`
  const expected = { ...NOTHING, total: 1, answered: 0, overdue: ["7"] }
  expect((await judged(text)).found).toEqual(expected)
  expect((await judged(merged, "2026-08-01", "ledger.xls")).found).toEqual(expected)
})

it("keeps to a period that the ledger gives", async () => {
  const ledger =
    "序号,案由,交办时间,办理期限,是否疑难,答复时间\n1,甲,2026-03-10,6个月,,\n2,乙,2026-03-10,,是,\n3,丙,2026-06-10,2026-07-31,,\n"
  expect((await judged(ledger)).found).toEqual({ ...NOTHING, total: 3, answered: 0, overdue: ["3"] })
})

it.each([
  [row("2026-02-30"), "第 2 行"],
  [row("2026-03-10", "已答复"), "已答复"],
  [row("2026-03-10", "2026-03-01"), "早于交办日期"],
  [row("2026年3月"), "2026年3月"],
  [row(""), "缺少交办日期"],
  [row("3/5/2026"), "两种顺序"],
  [row("2026-03-10", "2026-04-01", "还行吧"), "还行吧"],
  [`${row("2026-03-10")}7,关于供水的建议,李娜,水利局,,2026-03-10,,,`, "另一件建议"],
  [`${row("2026-03-10")},关于供水的建议,李娜,水利局,,2026-03-10,,,`, "缺少编号"],
  ["编号,标题,交办日期\n1,甲,2026-03-10", "答复日期"],
])("refuses bad input, or names its doubt: %#", async (ledger, words) => {
  expect(await judged(ledger)).toEqual({ code: 2, found: null, err: expect.stringContaining(words) })
})

it("finds the units and people in a cell", () => {
  expect(entriesOf("王 伟（城关，女）、李娜 张敏\n刘洋/无")).toEqual(["王 伟（城关，女）", "李娜", "张敏", "刘洋"])
  const units = [
    "主办：交通局；会办：财政局、水利局",
    "交通局（主办） 财政局（协办）",
    "交通局（分办）、水利局（分办）",
  ]
  const rows = units.map((cell, at) => `${at + 1}|甲${at}|${cell}|2026-03-10`)
  const { creates } = readSuggestions([sheetOf(["编号|标题|主办单位|交办日期", ...rows].join("\n"))]).writes
  expect(creates.map(({ parts, assisting }) => [parts.map(({ unit }) => unit), assisting])).toEqual([
    [["交通局"], ["财政局", "水利局"]],
    [["交通局"], ["财政局"]],
    [["交通局", "水利局"], []],
  ])
})

it.each([
  ["rating-columns.xlsx", { total: 1, answered: 1, again: ["1"] }],
  ["rating-ticks.xlsx", { total: 1, answered: 1, again: ["7"] }],
  ["total-row.xlsx", { total: 1, answered: 1 }],
  ["reply-due-words.csv", { total: 1, answered: 1, late: ["1"] }],
  ["word-numbering.docx", { total: 2, answered: 1, overdue: ["2"] }],
])("reads %s", async (name, expected) => {
  const { found } = await judged(readFileSync(`tests/fixtures/ledgers/${name}`), "2026-09-01", name)
  expect(found).toEqual({ ...NOTHING, ...expected })
})

it.each([
  ["without titles", "编号,交办日期,答复日期\n7,2026-03-10,2026-06-11"],
  ["with the order of day and month from another cell", `${row("10/3/2026", "25/6/2026")}`],
  [
    "with running numbers and near names",
    "序号,编号,主办单位,会办单位,交办日期,答复日期\n1,7,财政局,县财政局,2026-03-10,2026-06-11",
  ],
])("asks nothing of a ledger %s", async (_, ledger) => {
  expect((await judged(ledger)).found).toEqual({ ...NOTHING, total: 1, answered: 1, late: ["7"] })
})

it("takes the answer to its question from a flag", async () => {
  const [flag] = /(?<=--answer )\w+=a/.exec((await judged(row("3/5/2026"))).err)
  const { out } = await commandOf(run)(
    "--file",
    path.join(folder, "ledger.csv"),
    "--on",
    "2026-08-01",
    "--answer",
    flag,
  )
  expect(out).toContain("期限 2026-06-05")
})

it("asks for the day on which a catalogue was handed over", async () => {
  const name = "suggestions-catalogue.csv"
  const { value: tables } = await readTables({ name, bytes: readFileSync(`tests/fixtures/ledgers/${name}`) })
  const { open } = readSuggestions(tables)
  expect(open).toMatchObject([{ code: "needed", data: { field: { word: "replies.fields.handedOn" } } }])
  expect(readSuggestions(tables, { answers: { [open[0].key]: "=2026-03-05" } }).writes.creates).toMatchObject([
    { number: "001", parts: [{ unit: "县水利局", handedOn: "2026-03-05", answeredOn: null }], assisting: ["县财政局"] },
  ])
})

it("imports no item of which one unit's row is wrong, and counts an item that another sheet repeats once", () => {
  const head = "编号|标题|主办单位|交办日期|答复日期\n"
  const first = sheetOf(`${head}1|甲|交通局|2026-03-10|\n||水利局||2026-03-01\n2|乙|交通局|2026-03-10|`)
  const second = sheetOf(`${head}2|乙|交通局|2026-03-10|`, { sheet: "重点" })
  expect(readSuggestions([first, second]).rows.map(({ status }) => status)).toEqual([
    "error",
    "error",
    "create",
    "skipped",
  ])
})

it.each([
  ["满意,基本满意,不满意", "√,,", ",,√"],
  ["非常满意,一般,不太满意", "1,0,0", "0,0,1"],
  ["不满意,满意", "否,是", "是,"],
])("reads the tick under one of %s", async (headings, good, bad) => {
  const rows = [good, bad].map((ticks, at) => `${at + 1},关于修路的建议,交通局,2026-03-10,2026-05-06,${ticks}`)
  const { found } = await judged([`编号,标题,主办单位,交办日期,答复日期,${headings}`, ...rows].join("\n"))
  expect(found).toMatchObject({ total: 2, again: ["2"] })
})

it("states the encoding that it has detected, and reads the file in the one that is answered", async () => {
  const ledger = "Number,Title,Unit,Handed over,Answered,Rating\nKovač1,Road,Works,2026-03-10,2026-05-06,dissatisfied"
  const detected = await judged(encode(ledger, "windows-1250"))
  expect(detected.found).toMatchObject({ again: ["Kovaè1"] })
  expect(detected.err).toMatch(/WINDOWS-1252.*Kovaè1.*--answer "ledger\.csv=/)
  const answered = (answer: string) =>
    commandOf(run)("--file", path.join(folder, "ledger.csv"), "--on", "2026-08-01", "--answer", answer, "--json")
  expect((await answered("ledger.csv=cp1250")).out).toContain('"Kovač1"')
  expect((await answered("other.csv=cp1250")).out).toContain('"Kovaè1"')
  expect(await answered("ledger.csv=czech")).toMatchObject({ code: 2, err: expect.stringContaining("“czech”") })
})
