import { describe, expect, test } from "vitest"
import { tick } from "@/lib/core/imports/rules/kinds/choice"
import { anyDay } from "@/lib/core/imports/rules/kinds/day"
import { count, kilometres, minutes, money } from "@/lib/core/imports/rules/kinds/numbers"
import { phones } from "@/lib/core/imports/rules/kinds/phone"
import { label, personName } from "@/lib/core/imports/rules/kinds/text"
import { PersonNames } from "@/lib/core/imports/rules/persons"
import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { readSheets, sheetOf } from "@/tests/support/imports/read"

const listOf = (kind, more = {}) => ({
  name: "test",
  words: "test",
  action: "test.import",
  main: "name",
  most: 100,
  columns: { name: { headings: "姓名", kind: personName(20), needed: true }, value: { headings: "数值", kind } },
  ...more,
})
const context = { today: "2026-12-27", when: whenReader(), near: "2027-01-12" }
const chosen = (heading: string) => ({ answers: { [`column:${heading.normalize("NFKC")}`]: "value" } })

test.each([
  [minutes(1, 600), "数值（小时）", "#2", 120],
  [minutes(1, 600), "数值（小时）", "45分钟", 45],
  [minutes(1, 600), "数值", "一个半小时", 90],
  [minutes(1, 600), "数值", "3公里", "number_unreadable"],
  [kilometres(0, 1e6), "数值（万公里）", "#12.5", 125_000],
  [kilometres(0, 1e6), "数值（米）", "#800", 0.8],
  [kilometres(0, 1e6), "数值", "约 1,200 km", 1200],
  [count("人|座", 1, 99), "数值", "２０人", 20],
  [count("人|座", 1, 99), "数值", "#2.5", "number_unreadable"],
  [count("人|座", 1, 99), "数值", "#100", "number_outside"],
  [money(1e9), "数值（万元）", "#1.25", 1_250_000],
  [money(1e9), "数值（万元）", "80元", 8000],
  [money(1e9), "数值", "-3", "amount_unreadable"],
  [phones, "数值", "8800111/139 0000 1111", ["13900001111", "8800111"]],
  [phones, "数值", "办公：8800111 手机：13900001111", ["13900001111", "8800111"]],
  [phones, "数值", "1390000111", "phone_short"],
  [label(20), "数值", "#N/A", "error_text"],
  [label(20), "数值", "#DIV/0!", "error_text"],
  [label(20), "数值", "#3楼", "#3楼"],
  [tick("needed"), "数值", "不需要", false],
  [anyDay({ edge: "first" }), "数值", "12月30日", "2026-12-30"],
  [anyDay({ edge: "first" }), "数值", "#1.14", "2027-01-14"],
])("a cell is read by its kind and its heading (%#)", (kind, heading, cell, expected) => {
  const { records, problems } = readSheets(
    listOf(kind),
    context,
    [sheetOf(`姓名|${heading}\n郝守仁|${cell}`)],
    chosen(heading),
  )
  expect(records[0]?.value ?? problems[0]).toEqual(expected)
})

test("an amount that is merged over two rows counts once", () => {
  const table = sheetOf("姓名|数值\n郝守仁|#60\n邵德昌|#60", { merges: [{ row: 1, column: 1, rows: 2, columns: 1 }] })
  expect(readSheets(listOf(money(1e6)), context, [table]).records.map(({ value }) => value)).toEqual([6000, undefined])
})

test("a sign that is neither yes nor no is asked about once", () => {
  const { open } = readSheets(listOf(tick()), context, [sheetOf("姓名|数值\n郝守仁|○\n邵德昌|○")])
  expect(open.map(({ code, count: rows }) => [code, rows])).toEqual([["tick", 2]])
})

test("a reshaped sheet is read and mended as rows are, unless the file has a table", () => {
  const reshape = ({ rows }, { hasMain }) =>
    hasMain
      ? null
      : {
          fields: ["name"],
          isSure: false,
          rows: rows.flatMap(([line], at) => line.split("、").map((name) => ({ row: at + 1, cells: [name] }))),
        }
  const list = listOf(tick(), { reshape })
  const lines = sheetOf("郝守仁、邵德唱")
  expect(readSheets(list, context, [lines], { answers: { "cell:0:1:1:0": "邵德昌" } }).records).toEqual([
    { name: "郝守仁" },
    { name: "邵德昌" },
  ])
  expect(readSheets(list, context, [lines, sheetOf("姓名\n丁香")]).records).toEqual([{ name: "丁香" }])
})

describe("the person of a row", () => {
  const people = [
    ["a", "王凯", "城关代表团", "13900001111"],
    ["b", "王凯", "河西代表团", ""],
    ["c", "郝守仁", "县水利局", ""],
  ].map(([id, name, unit, phone]) => ({ id, name, phone, belongs: [unit], label: `${name} ${unit}` }))
  test.each([
    [{ name: "郝守仁" }, "c"],
    [{ name: "郝守仁", belongs: ["水利局"] }, "c"],
    [{ name: "郝守仁", belongs: ["县财政局"] }, "namesake"],
    [{ name: "王凯" }, "namesake"],
    [{ name: "王凯（河西）" }, "b"],
    [{ name: "王凯", phone: "13900001111" }, "a"],
    [{ name: "郝守人" }, "near_name"],
    [{ name: "邵德昌" }, null],
  ])("%j", (named, expected) => {
    const judge = ([row]) => {
      const person = new PersonNames(people, [named.name]).find(row, "name", named)
      row.settle("create")
      return { writes: person?.id ?? null }
    }
    const { writes, open } = readSheets(listOf(tick()), context, [sheetOf(`姓名\n${named.name}`)], { judge })
    expect(open[0]?.code ?? writes).toBe(expected)
    expect(open[0]?.key ?? "").not.toMatch(/\p{sc=Han}/u)
  })
})

describe("headings of two rows", () => {
  const list = listOf(phones, {
    columns: {
      name: { headings: "姓名", kind: personName(20), needed: true },
      phone: { headings: "手机|联系方式|联系电话", fallback: "座机", kind: phones },
      office: { headings: "办公电话", kind: phones },
      seats: { headings: "可容纳人数", kind: count("人", 1, 999) },
      driver: { headings: "驾驶员", kind: personName(20) },
    },
  })
  const usesOf = (text: string) =>
    readSheets(list, context, [sheetOf(text)]).preview.tables[0].columns.map(({ use }) => use)

  test.each([
    ["联系方式|\n|座机|手机", ["*keep", "phone"]],
    ["联系电话|\n|办公|手机", ["office", "phone"]],
    ["紧急联系人|\n|座机|手机", ["*keep", null]],
  ])("%j", (headings, uses) => {
    expect(usesOf(`姓名|${headings}\n郝守仁|8800111|13900001111`).slice(1)).toEqual(uses)
  })

  test("two columns that resemble one field are one question", () => {
    const table = sheetOf("序号|姓名|可容纳人数|\n||主席台|台下\n#1|礼堂|#9|#300")
    const [question, ...others] = readSheets(list, context, [table]).open
    expect([question.options.map(({ id }) => id), others]).toEqual([
      ["可容纳人数/主席台", "可容纳人数/台下", "*keep"],
      [],
    ])
    expect(
      readSheets(list, context, [table], { answers: { [question.key]: "可容纳人数/台下" } }).records,
    ).toMatchObject([{ seats: 300 }])
  })

  test("a label above the table that nothing reads is named", () => {
    const { preview } = readSheets(list, context, [
      sheetOf("驾驶员：刘铁军|填表日期：1月5日\n姓名|手机\n郝守仁|13900001111"),
    ])
    expect(preview.notes).toEqual([{ code: "labels_unread", data: { labels: { list: ["驾驶员：刘铁军"] } } }])
  })
})

test("a merged amount in a kept column counts once, and a merged text holds for each row", () => {
  const merges = [1, 2].map((column) => ({ row: 1, column, rows: 2, columns: 1 }))
  const table = sheetOf("姓名|加油金额（元）|房间号\n郝守仁|#300|#301\n邵德昌|#300|#301", { merges })
  expect(readSheets(listOf(tick()), context, [table]).records[1]).toEqual({ name: "邵德昌", 房间号: "301" })
})

test("each day that gets a zero by one answer is marked", () => {
  const sheets = [sheetOf("姓名|数值\n郝守仁|#5.2\n丁香|#6.3\n邵德昌|#6.15")]
  const answers = { "lost_zero:value": "withZero" }
  const { problems } = readSheets(listOf(anyDay({ edge: "first" })), context, sheets, { answers })
  expect(problems).toEqual(["zero_added", "zero_added"])
})
