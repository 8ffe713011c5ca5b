import { describe, expect, test } from "vitest"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Cell, Table } from "@/lib/kernel/sheets/sheet"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { room } from "@/tests/rules/schedule/conflicts/plans"
import { readScheduleTables } from "@/tests/support/imports/lists/schedule"

const ZONE = "Asia/Shanghai"
const rooms = [room("r1", { name: "第一会议室" }), room("r2", { name: "第二会议室" }), room("r3", { name: "礼堂" })]
const context = {
  zone: ZONE,
  startsOn: null,
  endsOn: null,
  today: "2027-02-20",
  rooms,
  roster: { groups: [], participants: [] },
  knownCodes: [],
  kindNames: {},
}

/** Each meeting as "甲 03-05 08:30-10:00 r1", each refused or marked row as "3 day_unreadable". */
function read(
  tables: Table[],
  more: { startsOn?: string; endsOn?: string; year?: number; fileName?: string; minutes?: number } = {},
): string[] {
  const found = readScheduleTables(tables, { ...context, ...more })
  const entries = found.entries.map(({ title, from, to, roomId, otherRoomIds }) => {
    if (from === null || to === null) return title
    const start = fromMinutes(from)
    const end = fromMinutes(to)
    const next = dayOf(start, ZONE) === dayOf(end, ZONE) ? "" : `${dayOf(end, ZONE).slice(5)} `
    const time = `${dayOf(start, ZONE).slice(5)} ${timeOf(start, ZONE)}-${next}${timeOf(end, ZONE)}`
    return [title, time, roomId ?? "", ...otherRoomIds].join(" ").trim()
  })
  return [
    ...entries,
    ...found.problems.filter(({ code }) => !code.startsWith("scope")).map(({ row, code }) => `${row} ${code}`),
  ]
}
const sheet = (...rows: Cell[][]): Table[] => [{ sheet: "Sheet1", rows }]

describe("one meeting, as different offices write it", () => {
  test.each<[name: string, header: string[], row: Cell[], expected: string[]]>([
    [
      "weekday and part of the day in the day's cell",
      ["日期", "时间", "会议"],
      ["3月5日（周五）下午", "3:00-5:00", "甲"],
      ["甲 03-05 15:00-17:00"],
    ],
    ["evening in the day's cell", ["日期", "时间", "会议"], ["3月5日晚", "7:30—9:00", "甲"], ["甲 03-05 19:30-21:00"]],
    [
      "everything in one cell",
      ["会议时间", "会议"],
      ["2027年3月5日（星期五）上午9:00—11:30", "甲"],
      ["甲 03-05 09:00-11:30"],
    ],
    ["day and clock, short", ["时间", "会议"], ["3/5 14:00-15:30", "甲"], ["甲 03-05 14:00-15:30"]],
    ["午别", ["日期", "午别", "时间", "会议"], ["2027.3.5", "下午", "2：30", "甲"], ["2 time_missing"]],
    [
      "start and end apart, part of the day beside",
      ["日期", "上下午", "开始", "结束", "会议"],
      ["3月5日", "下午", "2:30", "5:00", "甲"],
      ["甲 03-05 14:30-17:00"],
    ],
    [
      "noon between",
      ["日期", "时段", "时间", "会议"],
      ["3月5日", "中午", "12:30-1:30", "甲"],
      ["甲 03-05 12:30-13:30"],
    ],
    [
      "the time in the column of parts of the day",
      ["日期", "时段", "会议"],
      ["3月5日", "上午8:30-10:00", "甲"],
      ["甲 03-05 08:30-10:00"],
    ],
    [
      "full dates in both columns",
      ["会议主题", "会议开始时间", "会议结束时间"],
      ["甲", "2027-03-05 09:00:00", "2027-03-05 10:30:00"],
      ["甲 03-05 09:00-10:30"],
    ],
    [
      "across midnight",
      ["会议主题", "会议开始时间", "会议结束时间"],
      ["甲", "2027/3/5 22:00", "2027/3/6 0:30"],
      ["甲 03-05 22:00-03-06 00:30"],
    ],
    [
      "English calendar",
      ["Subject", "Start Date", "Start Time", "End Date", "End Time", "All day event", "Location"],
      ["甲", "3/25/2027", "2:30:00 PM", "3/25/2027", "4:00:00 PM", "False", "第一会议室"],
      ["甲 03-25 14:30-16:00 r1"],
    ],
    [
      "a whole day in a calendar",
      ["主题", "开始日期", "开始时间", "结束日期", "结束时间", "全天事件"],
      ["甲", "2027/3/5", "0:00:00", "2027/3/6", "0:00:00", "TRUE"],
      ["甲 03-05 00:00-03-06 00:00", "2 all_day"],
    ],
    [
      "a room booking program",
      ["Brief description", "Area", "Room", "Start time", "End time", "Duration", "Created by"],
      ["甲", "", "礼堂", "09:00:00 - Friday 05 March 2027", "10:30:00 - Friday 05 March 2027", "1.5 hours", "x"],
      ["甲 03-05 09:00-10:30 r3"],
    ],
    [
      "days with their times",
      ["Id", "Title", "Start date", "End date", "Duration", "Room"],
      ["1", "甲", "2027-03-05T09:00:00+08:00", "2027-03-05T10:00:00+08:00", "60", "礼堂"],
      ["甲 03-05 09:00-10:00 r3"],
    ],
    ["the time in the title", ["日期", "会议安排"], ["3月5日", "9:00-10:00 党组会"], ["党组会 03-05 09:00-10:00"]],
    ["a number in the title", ["日期", "会议安排"], ["3月5日", "2027年工作会"], ["2027年工作会", "2 time_absent"]],
    [
      "a start and a length",
      ["日期", "开始时间", "时长", "会议"],
      ["3月5日", "9:00", "1.5小时", "甲"],
      ["甲 03-05 09:00-10:30"],
    ],
    [
      "whole days from and to",
      ["日程主题", "开始时间", "结束时间", "是否全天"],
      ["甲", "2027年3月5日", "2027年3月6日", "是"],
      ["甲 03-05 00:00-03-06 00:00", "甲 03-06 00:00-03-07 00:00", "2 all_day"],
    ],
    [
      "times with their zone",
      ["Proposal ID", "Proposal title", "Room", "Start", "End"],
      ["AB12CD", "甲", "礼堂", "2027-03-05T09:00:00+08:00", "2027-03-05T02:30:00Z"],
      ["甲 03-05 09:00-10:30 r3"],
    ],
    [
      "reminders are no times",
      ["主题", "开始日期", "开始时间", "结束日期", "结束时间", "提醒日期", "提醒时间"],
      ["甲", "2027/3/5", "9:00", "2027/3/5", "10:00", "2027/3/4", "8:45"],
      ["甲 03-05 09:00-10:00"],
    ],
    [
      "two rooms",
      ["日期", "时间", "会议", "地点"],
      ["3月5日", "9:00-10:00", "甲", "第一会议室、第二会议室"],
      ["甲 03-05 09:00-10:00 r1 r2"],
    ],
    ["no room yet", ["日期", "时间", "会议", "地点"], ["3月5日", "9:00-10:00", "甲", "待定"], ["甲 03-05 09:00-10:00"]],
    [
      "online",
      ["日期", "时间", "会议", "地点"],
      ["3月5日", "9:00-10:00", "甲", "腾讯会议 123-456-789"],
      ["甲 03-05 09:00-10:00"],
    ],
    [
      "a room and online",
      ["日期", "时间", "会议", "地点"],
      ["3月5日", "9:00-10:00", "甲", "第一会议室（腾讯会议：123 456）"],
      ["甲 03-05 09:00-10:00 r1"],
    ],
    ["cancelled", ["日期", "时间", "会议", "状态"], ["3月5日", "9:00-10:00", "甲", "已取消"], ["2 cancelled_line"]],
    ["cancelled in its title", ["日期", "时间", "会议"], ["3月5日", "9:00-10:00", "甲（取消）"], ["2 cancelled_line"]],
    ["only the part of the day", ["日期", "时间", "会议"], ["3月5日", "上午", "甲"], ["2 time_only_half"]],
    ["after another meeting", ["日期", "时间", "会议"], ["3月5日", "主席团会议后", "甲"], ["2 time_unreadable"]],
    ["before a time", ["日期", "时间", "会议"], ["3月5日", "9:00前", "甲"], ["2 time_unreadable"]],
    [
      "the part of the day contradicts the clock",
      ["日期", "时段", "时间", "会议"],
      ["3月5日", "上午", "14:30-16:00", "甲"],
      ["甲 03-05 14:30-16:00", "2 half_disagrees"],
    ],
    [
      "a day of its own for the weekday",
      ["日期", "星期", "时间", "会议"],
      ["3月5日", "四", "9:00-10:00", "甲"],
      ["甲 03-05 09:00-10:00", "2 weekday_disagrees"],
    ],
    [
      "half past two without a word",
      ["日期", "时间", "会议"],
      ["3月5日", "2:30-4:00", "甲"],
      ["甲 03-05 14:30-16:00", "2 afternoon_assumed"],
    ],
    [
      "days and times as bare numbers",
      ["日期", "开始", "结束", "会议"],
      [46451, 0.375, 0.4375, "甲"],
      ["甲 03-05 09:00-10:30"],
    ],
    ["the end of the day", ["日期", "时间", "会议"], ["3月5日", "21:00-24:00", "甲"], ["甲 03-05 21:00-03-06 00:00"]],
    [
      "half past midnight as a spreadsheet keeps it",
      ["日期", "开始", "结束", "会议"],
      ["2027-03-05", "23:00", "24:30", "甲"],
      ["甲 03-05 23:00-03-06 00:30"],
    ],
  ])("%s", (_, header, row, expected) => expect(read(sheet(header, row))).toEqual(expected))
})

describe("tables", () => {
  const DAY: Cell[] = ["日期", "时间", "会议"]
  test.each<[name: string, rows: Cell[][], expected: string[]]>([
    [
      "a blank day is the day above",
      [DAY, ["3月5日", "9:00-10:00", "甲"], [null, "10:00-11:00", "乙"]],
      ["甲 03-05 09:00-10:00", "乙 03-05 10:00-11:00"],
    ],
    [
      "not above a day that cannot be read",
      [DAY, ["3月5日", "9:00-10:00", "甲"], ["待定", "9:00-10:00", "乙"], [null, "10:00-11:00", "丙"]],
      ["甲 03-05 09:00-10:00", "3 day_unreadable", "4 day_above_unreadable"],
    ],
    [
      "nor where days and times stand together",
      [
        ["时间", "会议"],
        ["3月5日9:00-10:00", "甲"],
        ["3月某日9:00-10:00", "乙"],
        ["10:00-11:00", "丙"],
      ],
      ["甲 03-05 09:00-10:00", "3 time_unreadable", "4 day_above_unreadable"],
    ],
    [
      "parallel meetings with one time",
      [
        ["日期", "时间", "会议", "地点"],
        ["3月5日", "9:00-10:00", "甲", "第一会议室"],
        [null, null, "乙", "第二会议室"],
        [null, "14:00-15:00", "丙", "礼堂"],
      ],
      ["甲 03-05 09:00-10:00 r1", "乙 03-05 09:00-10:00 r2", "丙 03-05 14:00-15:00 r3", "3 time_from_above"],
    ],
    [
      "同上 and 〃",
      [DAY, ["3月5日", "9:00-10:00", "甲"], ["同上", "10:00-11:00", "乙"], ["〃", "14:00-15:00", "〃"]],
      ["甲 03-05 09:00-10:00", "乙 03-05 10:00-11:00", "乙 03-05 14:00-15:00"],
    ],
    [
      "only the weekday goes on",
      [DAY, ["3月5日 周五", "9:00-10:00", "甲"], ["周六", "9:00-10:00", "乙"]],
      ["甲 03-05 09:00-10:00", "乙 03-06 09:00-10:00", "3 day_by_weekday"],
    ],
    [
      "only the date goes on, over the end of the month",
      [DAY, ["3月31日", "9:00-10:00", "甲"], ["1日", "9:00-10:00", "乙"]],
      ["甲 03-31 09:00-10:00", "乙 04-01 09:00-10:00"],
    ],
    [
      "the part of the day holds for the rows below",
      [
        ["日期", "时段", "时间", "会议"],
        ["3月5日", "下午", "2:30-3:30", "甲"],
        [null, null, "4:00-5:00", "乙"],
      ],
      ["甲 03-05 14:30-15:30", "乙 03-05 16:00-17:00"],
    ],
    [
      "lines with a day, or with a part of the day",
      [
        ["时间", "会议"],
        ["3月5日 星期五"],
        ["上午"],
        ["9:00-10:00", "甲"],
        ["下午"],
        ["2:00-3:00", "乙"],
        ["3月6日"],
        ["9:00-10:00", "丙"],
      ],
      ["甲 03-05 09:00-10:00", "乙 03-05 14:00-15:00", "丙 03-06 09:00-10:00"],
    ],
    [
      "titles with a day between the lists, and a signature",
      [
        ["2027年3月5日会议安排"],
        ["时间", "会议"],
        ["9:00-10:00", "甲"],
        ["3月6日（周六）会议安排"],
        ["时间", "会议"],
        ["9:00-10:00", "乙"],
        ["某某局办公室"],
        ["2027年3月1日"],
      ],
      ["甲 03-05 09:00-10:00", "乙 03-06 09:00-10:00", "7 remark_line"],
    ],
    [
      "a footnote and a total",
      [DAY, ["3月5日", "9:00-10:00", "甲"], ["注：请提前十分钟到场。"], ["填表人：王小明"]],
      ["甲 03-05 09:00-10:00", "3 remark_line", "4 remark_line"],
    ],
    [
      "the header once more on the next page",
      [DAY, ["3月5日", "9:00-10:00", "甲"], DAY, ["3月6日", "9:00-10:00", "乙"]],
      ["甲 03-05 09:00-10:00", "乙 03-06 09:00-10:00"],
    ],
    [
      "a meeting with a name like a heading",
      [
        ["日期", "时间", "会议", "主持"],
        ["3月5日", "9:00-10:00", "会议", "主持人"],
        [null, "10:00-11:00", "活动", null],
      ],
      ["会议 03-05 09:00-10:00", "活动 03-05 10:00-11:00", "2 chair_unknown"],
    ],
    [
      "numbers that begin anew every day",
      [
        ["序号", "日期", "时间", "会议"],
        [1, "3月5日", "9:00-10:00", "甲"],
        [2, null, "10:00-11:00", "乙"],
        [1, "3月6日", "9:00-10:00", "丙"],
      ],
      ["甲 03-05 09:00-10:00", "乙 03-05 10:00-11:00", "丙 03-06 09:00-10:00"],
    ],
    [
      "a second list with its columns in another order",
      [DAY, ["3月5日", "9:00-10:00", "甲"], [], ["会议", "日期", "时间"], ["乙", "3月6日", "9:00-10:00"]],
      ["甲 03-05 09:00-10:00", "乙 03-06 09:00-10:00"],
    ],
    [
      "two lists side by side",
      [
        ["日期", "时间", "会议", "日期", "时间", "会议"],
        ["3月5日", "9:00-10:00", "甲", "3月6日", "9:00-10:00", "丙"],
        [null, "10:00-11:00", "乙", null, "10:00-11:00", "丁"],
      ],
      ["甲 03-05 09:00-10:00", "乙 03-05 10:00-11:00", "丙 03-06 09:00-10:00", "丁 03-06 10:00-11:00"],
    ],
    [
      "start above day and clock",
      [
        ["会议", "开始", null, "结束", null],
        [null, "日期", "时间", "日期", "时间"],
        ["甲", "2027-3-5", "22:00", "2027-3-6", "1:00"],
      ],
      ["甲 03-05 22:00-03-06 01:00"],
    ],
    [
      "morning and afternoon side by side",
      [
        ["日期", "上午", null, null, "下午", null, null],
        [null, "时间", "会议", "地点", "时间", "会议", "地点"],
        ["3月5日", "9:00-10:00", "甲", "礼堂", "2:30-4:00", "乙", "礼堂"],
        ["3月6日", null, null, null, "3:00-4:00", "丙", "礼堂"],
      ],
      ["甲 03-05 09:00-10:00 r3", "乙 03-05 14:30-16:00 r3", "丙 03-06 15:00-16:00 r3"],
    ],
    [
      "the meetings are called 内容",
      [
        ["时间", "内容", "地点", "参加人员"],
        ["3月5日9:00-10:00", "甲", "礼堂", ""],
      ],
      ["甲 03-05 09:00-10:00 r3"],
    ],
    [
      "the programme of a meeting",
      [
        ["日期", "时间", "议程", "主持人", "地点", "备注"],
        ["3月5日（星期五）", "8:30—9:00", "签到", null, "礼堂"],
        [null, "9:00—9:10", "致辞", "张三", "礼堂"],
        ["3月6日（星期六）", "上午", "返程"],
      ],
      ["签到 03-05 08:30-09:00 r3", "致辞 03-05 09:00-09:10 r3", "3 chair_unknown", "4 time_only_half"],
    ],
    [
      "one heading above the start and the end",
      [
        ["会议", "日期", "时间", null, "地点"],
        ["甲", "3月5日", "9:00", "10:00", "礼堂"],
      ],
      ["甲 03-05 09:00-10:00 r3"],
    ],
    [
      "the only day is in the title",
      [["2027年3月5日会议安排"], ["时间", "会议"], ["9:00-10:00", "甲"]],
      ["甲 03-05 09:00-10:00"],
    ],
    [
      "the year is in the title",
      [["某局2028年3月会议安排"], DAY, ["3月6日", "9:00-10:00", "甲"]],
      ["甲 03-06 09:00-10:00"],
    ],
    [
      "other days of the file tell the order of 3/5",
      [
        ["Date", "Time", "Meeting"],
        ["3/5/2027", "9:00-10:00", "甲"],
        ["3/25/2027", "9:00-10:00", "乙"],
      ],
      ["甲 03-05 09:00-10:00", "乙 03-25 09:00-10:00"],
    ],
    [
      "over the new year",
      [DAY, ["12月31日", "9:00-10:00", "甲"], ["1月2日", "9:00-10:00", "乙"]],
      ["甲 12-31 09:00-10:00", "乙 01-02 09:00-10:00"],
    ],
  ])("%s", (_, rows, expected) => expect(read(sheet(...rows))).toEqual(expected))

  test("sheets named after their days", () => {
    const rows: Cell[][] = [
      ["时间", "会议"],
      ["9:00-10:00", "甲"],
    ]
    const tables = [
      { sheet: "3月5日", rows },
      { sheet: "3.6", rows },
    ]
    expect(read(tables)).toEqual(["甲 03-05 09:00-10:00", "甲 03-06 09:00-10:00"])
  })

  test("meetings without an end last as long as somebody says, or are refused", () => {
    const tables = sheet(DAY, ["3月5日", "上午9:00", "甲"])
    expect(read(tables)).toEqual(["2 time_missing"])
    expect(read(tables, { minutes: 90 })).toEqual(["甲 03-05 09:00-10:30", "2 end_assumed"])
  })

  test("the year of the event, of the command and of the file's name", () => {
    const rows: Cell[][] = [DAY, ["3月5日", "9:00-10:00", "甲"]]
    const yearOf = (more: Parameters<typeof read>[1]) =>
      readScheduleTables(sheet(...rows), { ...context, ...more }).entries.map(({ from }) =>
        dayOf(fromMinutes(from ?? 0), ZONE).slice(0, 4),
      )
    expect(yearOf({ startsOn: "2029-03-01", endsOn: "2029-03-09" })).toEqual(["2029"])
    expect(yearOf({ year: 2030 })).toEqual(["2030"])
    expect(yearOf({ fileName: "2031年日程.xlsx" })).toEqual(["2031"])
    expect(yearOf({})).toEqual(["2027"])
  })
})

test("上午 and 下午 in a column without a heading count; rooms as headings are no titles", () => {
  const rows = [
    ["日期", null, "时间", "会议名称"],
    ["2026-03-05", "上午", "9:00-10:00", "甲"],
    ["2026-03-05", "晚上", "7:00-8:00", "乙"],
  ]
  expect(read([{ sheet: "a", rows }])).toEqual(["甲 03-05 09:00-10:00", "乙 03-05 19:00-20:00"])
  const grid = [
    ["时间", "第一会议室", "第二会议室"],
    ["9:00-10:00", "甲", "乙"],
  ]
  expect(read([{ sheet: "3月5日", rows: grid }])).toEqual(["甲 03-05 09:00-10:00 r1", "乙 03-05 09:00-10:00 r2"])
})

test("a line that counts the days tells no day, and the rows below do not take the older one", () => {
  const rows = [
    ["时间", "会议名称"],
    ["2026年3月5日", null],
    ["9:00-10:00", "甲"],
    ["第二天", null],
    ["9:00-10:00", "乙"],
  ]
  expect(read([{ sheet: "a", rows }])).toEqual(["甲 03-05 09:00-10:00", "4 day_unreadable", "5 day_above_unreadable"])
})

test("a counted day beside its date; a zone behind both times; a total beside a number", () => {
  const rows = [
    ["日期", "时间", "会议名称"],
    ["第二天（2026年3月6日）", "9:00-10:00 (GMT+08:00)", "甲"],
    ["2026-03-06", "9:00-10:00 (UTC+9)", "乙"],
    ["合计", null, "2场"],
  ]
  expect(read([{ sheet: "a", rows }])).toEqual(["甲 03-06 09:00-10:00", "乙 03-06 08:00-09:00", "4 remark_line"])
})

describe("what a title or a note says of its meeting", () => {
  const HEADER = ["日期", "时间", "会议", "备注"]
  test.each<[title: string, note: string, code: string]>([
    ["甲", "已取消", "cancelled_line"],
    ["甲", "取消", "cancelled_line"],
    ["甲", "因故取消，另行通知", "cancelled_line"],
    ["甲", "因大雪，本次会议取消。", "cancelled_line"],
    ["甲 已取消", "", "cancelled_line"],
    ["已取消：甲", "", "cancelled_line"],
    ["甲", "改至3月7日", "change_in_words"],
    ["甲", "延期", "change_in_words"],
    ["甲（推迟）", "", "change_in_words"],
    ["甲", "如遇雨，取消", "change_in_words"],
    ["甲", "合影取消", "change_in_words"],
    ["甲", "审议关于取消部分收费的议案", ""],
    ["取消行政许可座谈会", "", ""],
  ])("%s, %s: %s", (title, note, code) => {
    const meeting = code === "cancelled_line" ? [] : [`${title} 03-05 09:00-10:00`]
    expect(read(sheet(HEADER, ["3月5日", "9:00-10:00", title, note]))).toEqual([
      ...meeting,
      ...(code ? [`2 ${code}`] : []),
    ])
  })

  test("the day of a cancelled row holds for the rows below it", () => {
    const rows = [
      ["3月5日", "9:00-10:00", "甲", ""],
      ["3月6日", "9:00-10:00", "乙", "已取消"],
      ["", "10:00-11:00", "丙", ""],
    ]
    expect(read(sheet(HEADER, ...rows))).toEqual(["甲 03-05 09:00-10:00", "丙 03-06 10:00-11:00", "3 cancelled_line"])
  })
})

test.each([
  ["8:30-11:30", "2:30-5:00", "03-05 14:30-17:00", ["afternoon_assumed"]],
  ["8:30-11:30", "02:30-05:00", "03-05 02:30-05:00", ["night_time"]],
  ["8:30-11:30", "5:30-13:00", "03-05 05:30-13:00", ["night_time"]],
  ["22:00-24:00", "2:30-5:00", "03-06 02:30-05:00", ["night_time", "after_midnight"]],
])("in a file that also writes 16:00, below %s, %s is %s", (above, time, expected, codes) => {
  const rows = [above, time, "16:00-17:30"].map((cell, index) => ["3月5日", cell, `会${index}`])
  const found = read(sheet(["日期", "时间", "会议"], ...rows))
  expect([found[1], ...found.slice(3)]).toEqual([`会1 ${expected}`, ...codes.map((code) => `3 ${code}`)])
})
