import { readFileSync } from "node:fs"
import { describe, expect, test } from "vitest"
import { isProgramme } from "@/lib/core/meetings/rules/exchange/read-programme"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { room } from "@/tests/rules/schedule/conflicts/plans"
import { readScheduleTables } from "@/tests/support/imports/lists/schedule"
import { tablesOf } from "../people/sample"

const zone = "Asia/Shanghai"
const rooms = ["第一会议室", "第二会议室", "大礼堂"].map((name) => room(name, { name }))
const roster = { groups: [], participants: [] }
const context = { zone, startsOn: "2027-01-11", endsOn: "2027-01-15", rooms, roster, knownCodes: [], kindNames: {} }
const fixture = (name: string): string => readFileSync(`tests/fixtures/sheets/${name}`, "utf8")

async function scheduleOf(text: string) {
  const tables = await tablesOf("日程.txt", Buffer.from(text))
  return readScheduleTables(tables, context)
}

/** Each meeting as "12 09:00-11:00 预备会议 大礼堂", with its chair and note; then each error as "3 lines_differ". */
async function read(text: string): Promise<string[]> {
  const { entries, problems } = await scheduleOf(text)
  const clock = (minutes: number | null): string => (minutes === null ? "" : timeOf(fromMinutes(minutes), zone))
  return [
    ...entries.map(({ from, to, title, roomId, chairText, note }) =>
      [dayOf(fromMinutes(from ?? 0), zone).slice(8), `${clock(from)}-${clock(to)}`, title, roomId, chairText, note]
        .filter(Boolean)
        .join(" "),
    ),
    ...problems.filter(({ severity }) => severity === "error").map(({ row, code }) => `${row} ${code}`),
  ]
}

const PLENARY = "12 09:00-11:00 第一次全体会议 大礼堂"
const DELEGATIONS = "12 14:30-16:00 代表团会议 第一会议室"

describe("several meetings in one row", () => {
  test.each<[string, string, string[]]>([
    [
      "line n goes with line n",
      fixture("parallel-lines.csv"),
      ["12 09:00-10:00 预备会议 大礼堂", "12 14:30-16:00 主席团会议 第一会议室", "12 15:00-16:00 党员会 大礼堂"],
    ],
    [
      "a cell of one line holds for all",
      '序号,日期,时间,会议,地点\n1,1月12日,9:00-10:00,"甲会\n乙会","第一会议室\n第二会议室"\n2,1月13日,"9:00-10:00\n10:00-11:00","丙会\n丁会",大礼堂',
      [
        "12 09:00-10:00 甲会 第一会议室",
        "12 09:00-10:00 乙会 第二会议室",
        "13 09:00-10:00 丙会 大礼堂",
        "13 10:00-11:00 丁会 大礼堂",
      ],
    ],
    [
      "lines that do not match are refused",
      '日期,时间,会议,地点\n1月12日,"9:00-10:00\n10:00-11:00","甲会\n乙会\n丙会",大礼堂',
      ["2 lines_differ"],
    ],
    [
      "a title and a time that are only broken stay one meeting",
      '日期,时间,会议,地点\n1月12日,"上午\n9:00-11:00","第一次\n全体会议",大礼堂',
      ["12 09:00-11:00 第一次 全体会议 大礼堂"],
    ],
  ])("%s", async (_, text, expected) => {
    expect(await read(text)).toEqual(expected)
  })

  test("each knows its row", async () => {
    expect((await scheduleOf(fixture("parallel-lines.csv"))).entries.map(({ row }) => row)).toEqual([2, 2, 3])
  })
})

describe("labels inside a line", () => {
  test.each<[string, string, string[]]>([
    [
      "in a grid",
      fixture("inline-labels.csv"),
      ["12 08:30-09:30 调度会 第一会议室", "12 10:00-11:00 座谈会 第一会议室"],
    ],
    [
      "in brackets, and without spaces",
      "日期,上午,下午\n1月12日,调度会（时间：8:30-9:30，地点：大礼堂）,座谈会时间：3:00-4:00地点：第一会议室主持人：何立秋",
      ["12 08:30-09:30 调度会 大礼堂", "12 15:00-16:00 座谈会 第一会议室 何立秋"],
    ],
    ["in the title of a list", "日期,会议\n1月12日,第一次全体会议 时间：9:00-11:00 地点：大礼堂", [PLENARY]],
  ])("%s", async (_, text, expected) => {
    expect(await read(text)).toEqual(expected)
  })
})

describe("one heading above several columns of time", () => {
  test.each<[string, string, string[]]>([
    ["the part of the day and the clock", fixture("time-two-columns.csv"), [PLENARY, DELEGATIONS]],
    ["written twice", "日期,时间,时间,内容,地点\n1月12日,下午,2:30-4:00,代表团会议,第一会议室", [DELEGATIONS]],
    [
      "the day too, with start and end",
      "时间,,,,内容,地点\n1月12日,下午,2:30,4:00,代表团会议,第一会议室",
      [DELEGATIONS],
    ],
    [
      "a row with 上午 alone is named, and the others are read",
      "日期,时间,,内容,地点\n1月12日,上午,,代表报到,\n,下午,2:30-4:00,代表团会议,第一会议室",
      [DELEGATIONS, "2 time_only_half"],
    ],
  ])("%s", async (_, text, expected) => {
    expect(await read(text)).toEqual(expected)
  })
})

describe("a schedule written as text", () => {
  test.each<[string, string, string[]]>([
    ["below its day, with an agenda", fixture("schedule-text.txt"), [`${PLENARY} 一、听取政府工作报告`, DELEGATIONS]],
    [
      "with a title, parts of the day and commas",
      "会议日程\n（1月12日至13日）\n\n1月12日（星期二）\n上午\n9:00—11:00，第一次全体会议，大礼堂\n下午\n2:30 - 4:00　代表团会议\n地点：第一会议室",
      [PLENARY, DELEGATIONS],
    ],
    [
      "the title first",
      "一、第一次全体会议\n时间：1月12日上午9:00-11:00\n地点：大礼堂\n主持人：何立秋\n二、代表团会议\n时间：1月12日下午2:30-4:00\n地点：第一会议室",
      [`${PLENARY} 何立秋`, DELEGATIONS],
    ],
    [
      "rows copied without their headings",
      "1月12日\t9:00-11:00\t第一次全体会议\t大礼堂\n\t14:30-16:00\t代表团会议\t第一会议室",
      [PLENARY, DELEGATIONS],
    ],
    [
      "a day that cannot be read takes no other's meetings",
      "1月12日\n9:00-11:00 第一次全体会议 大礼堂\n1月32日\n9:00-11:00 闭幕会",
      [PLENARY, "3 day_unreadable", "4 day_above_unreadable"],
    ],
    [
      "day and time in each line",
      "1月12日上午9:00-11:00，在大礼堂召开第一次全体会议。\n1月12日下午2:30-4:00，在第一会议室召开代表团会议。",
      [PLENARY, DELEGATIONS],
    ],
    [
      "numbered days",
      "一、1月12日（星期二）\n1.上午9:00-11:00 第一次全体会议（大礼堂）\n2.下午2:30-4:00 代表团会议（第一会议室）",
      [PLENARY, DELEGATIONS],
    ],
    [
      "the time behind the title",
      "1月12日\n第一次全体会议 9:00-11:00 大礼堂\n代表团会议 14:30-16:00 第一会议室",
      [PLENARY, DELEGATIONS],
    ],
    ["labels in black brackets", "【会议】第一次全体会议\n【时间】1月12日 9:00-11:00\n【地点】大礼堂", [PLENARY]],
    [
      "a day with its theme",
      "1月11日（报到）\n15:00-17:00 预备会议\n1月12日 大会开幕\n9:00-11:00 第一次全体会议 大礼堂",
      ["11 15:00-17:00 预备会议", PLENARY],
    ],
    [
      "the count of the day before it",
      "第一天（1月11日）\n15:00-17:00 预备会议\n第二天（1月12日）\n9:00-11:00 第一次全体会议 大礼堂",
      ["11 15:00-17:00 预备会议", PLENARY],
    ],
    [
      "days in brackets and with a dot",
      "【1月11日】\n15:00-17:00 预备会议\n1.12（周二）\n9:00-11:00 第一次全体会议 大礼堂",
      ["11 15:00-17:00 预备会议", PLENARY],
    ],
    ["a list of names is none", "何立秋\n罗小雪", []],
  ])("%s", async (_, text, expected) => {
    expect(await read(text)).toEqual(expected)
  })
})

test.each([
  ["日程.xls", "<html><table></table></html>", false],
  ["粘贴的内容.txt", "<!doctype html><!--StartFragment--><table>", false],
  ["日程.xml", '<?xml version="1.0"?>\n<?mso-application progid="Excel.Sheet"?>\n<Workbook>', false],
  ["日程.doc", "{\\rtf1", false],
  ["日程.txt", '<?xml version="1.0"?><schedule>', true],
  ["日程.xml", "<html>", true],
])("%s that begins with %j is a programme: %s", (name, text, expected) => {
  expect(isProgramme({ name, bytes: Buffer.from(text) })).toBe(expected)
})
