import { describe, expect, test } from "vitest"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Area, Cell, Table } from "@/lib/kernel/sheets/sheet"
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

/** Each meeting as "甲 03-05 08:30-10:00 r1 张伟", each refused cell as "B3 day_unreadable", and the notes. */
function read(table: Table): { meetings: string[]; notes: string[] } {
  const found = readScheduleTables([table], context)
  const meetings = found.entries.map(({ title, from, to, roomId, otherRoomIds, scopeText }) => {
    const start = from === null ? null : fromMinutes(from)
    const time =
      start && to ? `${dayOf(start, ZONE).slice(5)} ${timeOf(start, ZONE)}-${timeOf(fromMinutes(to), ZONE)}` : ""
    return [title, time, roomId ?? "", ...otherRoomIds, scopeText].filter((part) => part !== "").join(" ")
  })
  const told = found.problems.filter(({ code, severity }) => !code.startsWith("scope") && severity !== "note")
  return {
    meetings: [...meetings, ...told.map(({ cell, row, code }) => `${cell ?? row} ${code}`)],
    notes: found.notes.map(({ code }) => code).filter((code) => code !== "year_assumed"),
  }
}
const sheet = (rows: Cell[][], merges?: Area[]): Table => ({ sheet: "Sheet1", rows, ...(merges ? { merges } : {}) })

const DAYS: Cell[] = [null, "3月1日 星期一", "3月2日 星期二"]

describe("schedules drawn as a grid", () => {
  test.each<[name: string, rows: Cell[][], meetings: string[], notes: string[]]>([
    [
      "rooms above, times at the left, the day in the title",
      [
        ["3月5日会议室安排"],
        ["时间", "第一会议室", "第二会议室"],
        ["8:30-10:00", "甲", null],
        ["10:00-11:30", "乙", "丙"],
        ["2:30-4:00", null, "丁"],
      ],
      ["甲 03-05 08:30-10:00 r1", "乙 03-05 10:00-11:30 r1", "丙 03-05 10:00-11:30 r2", "丁 03-05 14:30-16:00 r2"],
      ["day_from_title"],
    ],
    [
      "rooms at the left, times above",
      [["3月5日"], ["会议室", "8:30-10:00", "10:00-11:30"], ["第一会议室", "甲", null], ["第二会议室", "乙", "丙"]],
      ["甲 03-05 08:30-10:00 r1", "乙 03-05 08:30-10:00 r2", "丙 03-05 10:00-11:30 r2"],
      ["day_from_title"],
    ],
    [
      "days above, times at the left, the room in brackets",
      [DAYS, ["8:30-10:00", "甲（第一会议室）", "乙（扩大）"], ["14:30-16:00", null, "丙(礼堂)"]],
      ["甲 03-01 08:30-10:00 r1", "乙（扩大） 03-02 08:30-10:00", "丙 03-02 14:30-16:00 r3"],
      [],
    ],
    [
      "上午 and 下午 at the left, the room in a line of its own",
      [DAYS, ["上午", "甲\n第一会议室", "乙\n地点：礼堂\n参加：张伟"], ["下午", null, "丙\n第一会议室"]],
      ["甲 03-01 08:00-12:00 r1", "乙 03-02 08:00-12:00 r3 张伟", "丙 03-02 14:00-18:00 r1"],
      ["grid_halves"],
    ],
    [
      "several meetings with their own times in one cell",
      [
        DAYS,
        ["上午", "8:30-9:30 甲（第一会议室）\n10:00-11:00 乙（第一会议室）"],
        ["下午", null, "2:30-4:00 丙（礼堂）"],
      ],
      ["甲 03-01 08:30-09:30 r1", "乙 03-01 10:00-11:00 r1", "丙 03-02 14:30-16:00 r3"],
      [],
    ],
    [
      "weekdays only, the week in the title",
      [
        ["一周会议安排（3月1日—3月5日）"],
        ["", "周一", "周三"],
        ["9:00-10:00", "甲", "乙"],
        ["10:00-11:00", "丙", null],
      ],
      ["甲 03-01 09:00-10:00", "乙 03-03 09:00-10:00", "丙 03-01 10:00-11:00"],
      ["grid_week"],
    ],
    [
      "上午 and 下午 under each day, people at the left: one meeting of two people is one",
      [
        ["姓名", "3月1日", null, "3月2日", null],
        [null, "上午", "下午", "上午", "下午"],
        ["张伟", "甲（第一会议室）", null, "出差", null],
        ["李娜", "甲（第一会议室）", null, null, "乙（礼堂）"],
      ],
      ["甲 03-01 08:00-12:00 r1 张伟、李娜", "出差 03-02 08:00-12:00 张伟", "乙 03-02 14:00-18:00 r3 李娜"],
      ["grid_halves"],
    ],
    [
      "days and times at the left, rooms above, a day that holds for the rows below",
      [
        ["日期", "时间", "第一会议室", "礼堂", "备注"],
        ["3月1日", "9:00-10:00", "甲", null, "备茶"],
        [null, "10:00-11:00", null, "乙", null],
        ["3月2日", "9:00-10:00", "丙", null, null],
      ],
      ["甲 03-01 09:00-10:00 r1", "乙 03-01 10:00-11:00 r3", "丙 03-02 09:00-10:00 r1"],
      ["columns_unread"],
    ],
    [
      "lines of half an hour; the same text below is the same meeting",
      [
        ["3月1日"],
        ["时间", "第一会议室", "第二会议室"],
        ["9:00", "甲", "乙"],
        ["9:30", "甲", null],
        ["10:00", "丙", "乙"],
      ],
      ["甲 03-01 09:00-10:00 r1", "乙 03-01 09:00-09:30 r2", "丙 03-01 10:00-10:30 r1", "乙 03-01 10:00-10:30 r2"],
      ["grid_step", "day_from_title"],
    ],
    [
      "names in the cells: who is where",
      [["3月1日"], ["时间", "第一会议室", "礼堂"], ["9:00-10:00", "张伟、李娜", "张伟"]],
      ["张伟、李娜 03-01 09:00-10:00 r1 张伟、李娜", "张伟 03-01 09:00-10:00 r3 张伟"],
      ["day_from_title"],
    ],
    [
      "each day in a row of its own, and a remark below",
      [
        ["时间", "第一会议室", "第二会议室"],
        ["3月1日（星期一）"],
        ["9:00-10:00", "甲", null],
        ["3月2日（星期二）"],
        ["9:00-10:00", null, "乙"],
        ["注：如有变动另行通知"],
      ],
      ["甲 03-01 09:00-10:00 r1", "乙 03-02 09:00-10:00 r2"],
      [],
    ],
    [
      "the numbers of rooms at the left, days above, times in the cells",
      [
        ["会议室", "2026/3/2", "2026/3/3"],
        ["301", "9:00-10:00 甲", "9:00-10:00 乙\n9:30-10:30 丙"],
        ["302", "空闲", "无"],
      ],
      ["B2 room_unknown", "C2 room_unknown", "C2 room_unknown"],
      [],
    ],
    [
      "the weeks of a month below each other",
      [
        ["星期一", "星期二"],
        ["3月1日", "3月2日"],
        ["9:00-10:00 甲（礼堂）", null],
        ["3月8日", "3月9日"],
        [null, "9:00-10:00 乙"],
      ],
      ["甲 03-01 09:00-10:00 r3", "乙 03-09 09:00-10:00"],
      [],
    ],
    [
      "the place beside the meeting, the day above both",
      [
        [null, "3月1日", null, "3月2日", null],
        ["上午", "甲", "礼堂", "乙", "第一会议室"],
      ],
      ["甲 03-01 08:00-12:00 r3", "乙 03-02 08:00-12:00 r1"],
      ["grid_halves"],
    ],
    [
      "no day anywhere: all on one",
      [
        ["时间", "第一会议室（30人）", "礼堂"],
        ["9:00-10:00", "甲", null],
        ["9:30-10:30", "乙", null],
      ],
      ["甲 02-20 09:00-10:00 r1", "乙 02-20 09:30-10:30 r1"],
      ["day_assumed"],
    ],
    [
      "starts that are no regular lines have no end",
      [DAYS, ["9:00", "甲", null], ["14:30", null, "乙"]],
      ["B2 time_missing", "C3 time_missing"],
      [],
    ],
    [
      "days above lists that stand side by side",
      [
        ["", "星期一（3月1日）", null, "星期二（3月2日）", null],
        ["时间", "会议", "地点", "会议", "地点"],
        ["9:00-10:00", "甲", "礼堂", "乙", "第一会议室"],
      ],
      ["甲 03-01 09:00-10:00 r3", "乙 03-02 09:00-10:00 r1"],
      ["sheets_beside"],
    ],
    [
      "place, people and time in brackets; the part of the day in the cell",
      [
        [null, "3月1日", "3月2日"],
        ["张伟", "上午：甲（礼堂，李娜参加）", "开会（礼堂）"],
        ["王芳", "全天 乙（扩大，礼堂）", "9:00-10:00 丙（礼堂）\n下午丁"],
      ],
      [
        "甲 03-01 08:00-12:00 r3 张伟、李娜",
        "开会 r3 张伟",
        "乙（扩大） 03-01 00:00-00:00 r3 王芳",
        "丙 03-02 09:00-10:00 r3 王芳",
        "丁 03-02 14:00-18:00 王芳",
        "C2 time_absent",
        "B3 all_day",
      ],
      ["grid_halves"],
    ],
    [
      "the month in the title, dates above",
      [["2027年3月份会议安排"], ["会议室", "1日 星期一", "2日 星期二"], ["礼堂", "9:00-10:00 甲", "9:00-10:00 乙"]],
      ["甲 03-01 09:00-10:00 r3", "乙 03-02 09:00-10:00 r3"],
      [],
    ],
    [
      "times behind the titles, places in lines of their own below",
      [
        [null, "3月1日", "3月2日"],
        ["上午", "甲 9:00-10:00", "乙9:30-10:00（礼堂）"],
        [null, "礼堂", null],
        ["下午", "丙\n14:00-15:00", "丁"],
        [null, null, "第一会议室"],
      ],
      ["甲 03-01 09:00-10:00 r3", "乙 03-02 09:30-10:00 r3", "丙 03-01 14:00-15:00", "丁 03-02 14:00-18:00 r1"],
      ["grid_halves"],
    ],
    [
      "start and end in columns of their own",
      [
        ["3月1日"],
        ["开始", "结束", "第一会议室", "礼堂"],
        ["9:00", "10:00", "甲", null],
        ["10:00", "11:30", null, "乙"],
      ],
      ["甲 03-01 09:00-10:00 r1", "乙 03-01 10:00-11:30 r3"],
      ["day_from_title"],
    ],
    [
      "what cannot be read is named by its cell",
      [DAYS, ["待定", "甲（第一会议室）", null], ["9:00-10:00", "乙（第九会议室）", "丙"], ["10:00-11:00", null, "丁"]],
      ["丙 03-02 09:00-10:00", "丁 03-02 10:00-11:00", "B2 time_unreadable", "B3 room_unknown"],
      [],
    ],
  ])("%s", (_, rows, meetings, notes) => expect(read(sheet(rows))).toEqual({ meetings, notes }))

  test("merged cells: a meeting that lasts longer, takes two rooms, or a head over two columns", () => {
    const longer = sheet(
      [
        ["3月1日"],
        ["时间", "第一会议室", "第二会议室"],
        ["9:00-10:00", "甲"],
        ["10:00-11:00", "甲"],
        ["11:00-12:00", "乙"],
      ],
      [
        { row: 2, column: 1, rows: 2, columns: 1 },
        { row: 4, column: 1, rows: 1, columns: 2 },
      ],
    )
    expect(read(longer).meetings).toEqual(["甲 03-01 09:00-11:00 r1", "乙 03-01 11:00-12:00 r1 r2"])
  })

  test("with headings that the user chooses it is a list", () => {
    const tables = [
      sheet([DAYS, ["9:00-10:00", "甲", "乙"], ["会议名称", "日期", "时间"], ["丙", "3月1日", "9:00-10:00"]]),
    ]
    expect(readScheduleTables(tables, context, { "header:0": "3" }).entries.map(({ title }) => title)).toEqual(["丙"])
  })

  test("tables of numbers and ticks are no schedules", () => {
    const counts = sheet([
      ["单位", "3月1日", "3月2日"],
      ["甲局", 12, 13],
      ["乙局", 8, 9],
    ])
    const ticks = sheet([
      ["姓名", "3月1日", "3月2日"],
      ["张伟", "√", "√"],
      ["李娜", "×", "√"],
    ])
    for (const table of [counts, ticks])
      expect(readScheduleTables([table], context)).toMatchObject({ entries: [], open: ["needed"] })
  })

  test("lists stay lists", () => {
    const lists: Cell[][][] = [
      [
        ["日期", "时间", "会议", "会议室"],
        ["3月1日", "9:00-10:00", "甲", "礼堂"],
      ],
      [
        ["时间", "内容", "负责科室", "配合科室"],
        ["3月1日9:00-10:00", "甲", "办公室", "财务科"],
      ],
    ]
    for (const rows of lists) expect(read(sheet(rows)).meetings[0]).toMatch(/^甲 03-01 09:00-10:00/)
  })
})
