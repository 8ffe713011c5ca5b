import { readFileSync } from "node:fs"
import ExcelJS from "exceljs"
import { expect, test } from "vitest"
import { NO_DEADLINE } from "@/lib/follow-up/follow-up/schema/item"
import { readTables } from "@/lib/platform/xlsx"
import { readLedger } from "@/tests/support/imports/lists/follow-up"
import { sheetOf } from "@/tests/support/imports/read"

const HEADINGS = {
  title: "事项",
  unit: "承办单位",
  helpers: "协办",
  handedOn: "交办日期",
  due: "期限",
  state: "状态",
  progress: "进展",
  doneOn: "办结日期",
  source: "来源",
  remark: "备注",
}

/** A ledger of 2025 with a usual row and one that differs in these cells. */
function readRow(cells: Record<string, string>, options = {}) {
  const usual = { title: "修渠", unit: "县水利局", handedOn: "2025-03-03", due: "2025-03-21" }
  const fields = Object.keys({ ...usual, ...cells })
  const lines = [HEADINGS, { ...usual, ...cells }, { ...usual, title: "另一项" }].map((row) =>
    fields.map((field) => row[field] ?? "").join("|"),
  )
  return readLedger([sheetOf(["2025年台账", ...lines].join("\n"))], { today: "2025-04-01", ...options })
}

test.each<[string, string]>([
  ["2025.3.20", "2025-03-20"],
  ["２０２５年３月２０日", "2025-03-20"],
  ["#45736", "2025-03-20"],
  ["3月20日前", "2025-03-20"],
  ["#6.15", "2025-06-15"],
  ["1月15日", "2026-01-15"],
  ["15个工作日", "2025-03-24"],
  ["9月底前完成", "2025-09-30"],
  ["九月底", "2025-09-30"],
  ["2025.06", "2025-06-30"],
  ["#2025.11", "2025-11-30"],
  ["2026年2月", "2026-02-28"],
  ["6月中旬", "2025-06-20"],
  ["第三季度", "2025-09-30"],
  ["上半年", "2025-06-30"],
  ["全年", "2025-12-31"],
  ["年底前", "2025-12-31"],
  ["2026年", "2026-12-31"],
  ["3-6月", "2025-06-30"],
  ["2025年3月至10月", "2025-10-31"],
  ["2025.3-2026.6", "2026-06-30"],
  ["3月5日—6月30日", "2025-06-30"],
  ["长期坚持", NO_DEADLINE],
  ["立行立改，长期坚持", NO_DEADLINE],
])("the deadline %s is %s", (due, day) => {
  const { items, open } = readRow({ due })
  expect([open, items[0]]).toMatchObject([[], { title: "修渠", due: day }])
})

test.each<[Record<string, string>, object]>([
  [{ unit: "牵头：县水利局↵配合：县财政局、县审计局" }, { units: ["县水利局", "县财政局", "县审计局"] }],
  [{ unit: "县财政局、县水利局（牵头）" }, { units: ["县水利局", "县财政局"] }],
  [{ unit: "县水利局↵县财政局等" }, { units: ["县水利局", "县财政局"] }],
  [{ unit: "县政府↵办公室" }, { units: ["县政府办公室"] }],
  [{ unit: "市水利局" }, { units: ["市水利局"] }],
  [{ unit: "县第一中学", helpers: "县第十一中学" }, { units: ["县第一中学", "县第十一中学"] }],
  [{ helpers: "无" }, { units: ["县水利局"] }],
  [
    { state: "已完成", doneOn: "2025/3/18" },
    { state: "closed", doneOn: "2025-03-18" },
  ],
  [{ state: "未完成" }, { state: "accepted", doneOn: null }],
  [{ progress: "已完成招标，正在施工" }, { state: "accepted" }],
  [{ progress: "取消了三个收费项目" }, { state: "accepted" }],
  [{ progress: "三个收费项目已取消", state: "办理中" }, { state: "accepted" }],
  [{ due: "交办后3个月内", handedOn: "2025-03-12" }, { due: "2025-06-12" }],
  [{ due: "次年一季度" }, { due: "2026-03-31" }],
  [{ source: "县长批示" }, { sourceKind: "instruction" }],
])("a row with %j", (cells, item) => {
  const { items, open } = readRow(cells)
  expect([open, items[0]]).toMatchObject([[], { title: "修渠", ...item }])
})

test.each<[Record<string, string>, string]>([
  [{ due: "" }, "cell_needed"],
  [{ due: "尽快" }, "day_unreadable"],
  [{ due: "2月30日" }, "day_unreadable"],
  [{ due: "2025-03-01" }, "ledger_days_disordered"],
  [{ doneOn: "2025-05-01" }, "day_ahead"],
  [{ title: "长".repeat(201) }, "too_long"],
])("a row with %j is refused", (cells, code) => {
  const { items, problems } = readRow(cells)
  expect([problems, items.map(({ title }) => title)]).toEqual([[code], ["另一项"]])
})

test.each<[Record<string, string>, string, string, object]>([
  [{ due: "#6.1" }, "lost_zero", "withZero", { due: "2025-06-10" }],
  [{ due: "#2025.1" }, "lost_zero", "withZero", { due: "2025-10-31" }],
  [{ due: "5/6/2025" }, "date_order", "dateFirst", { due: "2025-06-05" }],
  [{ handedOn: "2024-12-02", due: "12月底" }, "year_rivals", "byTitle", { due: "2025-12-31" }],
  [{ state: "基本完成，待验收" }, "value", "done", { state: "done" }],
  [{ progress: "已完成，待验收" }, "value", "closed", { state: "closed" }],
  [{ progress: "经主任会议同意，不再督办", state: "—" }, "value", "withdrawn", { state: "withdrawn" }],
  [{ progress: "因规划调整项目取消。", state: "否" }, "value", "withdrawn", { state: "withdrawn" }],
  [{ remark: "已停止实施" }, "value", "withdrawn", { state: "withdrawn" }],
  [{ unit: "水利局" }, "unit_place", "yes", { units: ["县水利局"] }],
  [{ unit: "水利局" }, "unit_place", "otherUnit", { units: ["水利局"] }],
  [{ unit: "住建局" }, "unit", "县住房和城乡建设局", { units: ["县住房和城乡建设局"] }],
  [{ unit: "水利 财政" }, "cut", "severalUnits", { units: ["水利", "财政"] }],
])("a row with %j asks %s", (cells, code, answer, item) => {
  const known = ["县住房和城乡建设局"]
  const { open, items } = readRow(cells, { known })
  expect([open.map((question) => question.code), items.length]).toEqual([[code], 1])
  expect(readRow(cells, { known, answers: { [open[0]?.key ?? ""]: answer } }).items[0]).toMatchObject(item)
})

test("a year that stands nowhere is asked, and only the present one is remembered", () => {
  const sheets = [sheetOf("事项|承办单位|期限\n修渠|县水利局|3月底")]
  expect(readLedger(sheets).open.map(({ key }) => key)).toEqual(["year"])
  const lastYear = readLedger(sheets, { answers: { year: "-1" } })
  expect([lastYear.items[0].due, lastYear.lasting]).toEqual(["2025-03-31", { year: null }])
  expect(readLedger(sheets, { answers: { year: "0" } }).lasting).toEqual({ year: "0" })
  expect(readLedger(sheets, { name: "2027年任务.xlsx" }).items[0].due).toBe("2027-03-31")
})

test("a blank cell is as the one above on request, also when that row is left out", () => {
  const sheets = [
    sheetOf("事项|承办单位|期限|备注\n修渠|县水利局|2026-03-31\n修桥|县交通局|2026-03-31|已取消\n修路||2026-03-31"),
  ]
  expect(readLedger(sheets).open.map(({ key }) => key)).toEqual(["blank:unit"])
  expect(readLedger(sheets, { answers: { "blank:unit": "above" } }).items[1]).toMatchObject({
    title: "修路",
    units: ["县交通局"],
  })
  expect(readLedger(sheets, { answers: { "blank:unit": "missing" } }).problems).toEqual(["row_gone", "cell_needed"])
})

test("the name of a sheet says that its items are done, or whose they are", () => {
  const done = sheetOf("事项|承办单位|期限\n修渠|县水利局|2026-03-31", { sheet: "已办结事项" })
  const ofUnit = sheetOf("事项|期限\n修路|2026-03-31", { sheet: "县交通局" })
  expect(readLedger([done, ofUnit]).items).toMatchObject([
    { state: "closed" },
    { state: "accepted", units: ["县交通局"] },
  ])
})

test.each<[string, string[], object[]]>([
  ["followup-year.xlsx", [], [{ due: "2025-03-31" }, { due: "2025-06-30" }, { due: "2025-09-30" }]],
  [
    "followup-lead.csv",
    ["牵头单位"],
    [{ units: ["县水利局", "县财政局", "县住建局"] }, { units: ["县教育局", "县财政局"] }],
  ],
  ["followup-done.csv", [], [{ state: "closed" }, { state: "closed" }]],
  ["unit-name-cut.xlsx", [], [{ units: ["县住房和城乡建设局"] }, { units: ["县水利局（河长办、防汛办）"] }]],
  ["followup-merged-helpers.xlsx", [], [{ units: ["县水利局", "县财政局", "县住建局"] }]],
  [
    "followup-words.csv",
    [],
    [{ due: "2026-12-31" }, { due: "2026-06-30" }, { due: "2026-09-30" }, { state: "closed" }, { state: "accepted" }],
  ],
])("the file %s", async (name, given, items) => {
  const read = await readTables({ name, bytes: readFileSync(`tests/fixtures/ledgers/${name}`) })
  const tables = read.ok ? read.value : []
  const { open } = readLedger(tables)
  expect(open).toHaveLength(given.length)
  const answers = Object.fromEntries(open.map(({ key }, at) => [key, given[at]]))
  expect(readLedger(tables, { answers }).items).toMatchObject(items)
})

test("the sheets of several months are one ledger, of which the user chooses the month", () => {
  const sheets = [
    sheetOf("事项|承办单位|期限\n修渠|县水利局|2027-02-28", { sheet: "12月" }),
    sheetOf("事项|承办单位|期限\n修渠|县水利局|2026-12-31\n修路|县交通局|2026-11-30", { sheet: "11月" }),
  ]
  expect(readLedger(sheets).open.map(({ key }) => key)).toEqual(["sheets_alike"])
  expect(readLedger(sheets, { answers: { sheets_alike: "0" } }).items).toMatchObject([
    { due: "2027-02-28" },
    { title: "修路" },
  ])
})

test("a numbered line above each of two tables is their group", () => {
  const text =
    "一、已办结事项\n事项|承办单位|期限\n修渠|县水利局|2026-03-31\n\n二、未办结事项\n事项|期限|承办单位\n修路|2026-03-31|县交通局"
  expect(readLedger([sheetOf(text)]).items).toMatchObject([{ state: "closed" }, { state: "accepted" }])
})

test("deadlines run from the meeting that the title names, and one before the title's year is marked", () => {
  const lines = ["12月20日", "2月20日", "明年3月底", "明年底", "2025-04-30"].map(
    (due, at) => `事项${at}|县水利局|${due}`,
  )
  const { items, problems } = readLedger([
    sheetOf(["常委会会议（2026年11月20日）交办清单", "事项|承办单位|期限", ...lines].join("\n")),
  ])
  expect(items.map(({ due }) => due)).toEqual(["2026-12-20", "2027-02-20", "2027-03-31", "2027-12-31", "2025-04-30"])
  expect(problems).toEqual(["day_before_title"])
})

test.each([
  ["10月进展|11月进展", "施工中|已完成", "similar", "progress", ["ledger_end_mentioned"]],
  ["本月", "已完成", "betrayed", "state", []],
])("the columns %s are one question", (headings, cells, code, field, problems) => {
  const sheets = [sheetOf(`事项|承办单位|期限|${headings}\n修渠|县水利局|2026-03-31|${cells}`)]
  const { open } = readLedger(sheets)
  expect(open.map((question) => question.code)).toEqual([code])
  const answered = readLedger(sheets, { answers: { [open[0]?.key ?? ""]: field } })
  expect([answered.open, answered.items[0].keptColumns, answered.problems]).toEqual([[], [], problems])
})

test("cells are read as Excel shows them, and comments and colours are named as not read", async () => {
  const book = new ExcelJS.Workbook()
  const sheet = book.addWorksheet("台账")
  const unit = { richText: [{ text: "县住建局", font: { strike: true } }, { text: "县城管局" }] }
  sheet.addRows([
    ["2026年台账（绿色底纹为已完成）"],
    ["事项", "承办单位", "期限", "状态", "投资"],
    ["修渠", unit, new Date("2026-12-01"), "在办", 0.45],
    ["修路", "县交通局", 3.1, "在办"],
  ])
  sheet.getCell("C3").numFmt = 'yyyy"年"m"月"'
  sheet.getCell("E3").numFmt = "0%"
  sheet.getCell("C4").numFmt = "0.00"
  sheet.getCell("A4").note = "延期"
  const read = await readTables({ name: "台账.xlsx", bytes: new Uint8Array(await book.xlsx.writeBuffer()) })
  const { items, open, preview } = readLedger(read.ok ? read.value : [])
  expect([open, items]).toMatchObject([
    [],
    [{ units: ["县城管局"], due: "2026-12-31", keptColumns: [{ text: "45%" }] }, { due: "2026-03-10" }],
  ])
  expect(preview.notes.map(({ code }) => code)).toEqual(expect.arrayContaining(["comments_unread", "colours_unread"]))
})
