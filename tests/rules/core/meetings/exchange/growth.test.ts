import { expect, test } from "vitest"
import { readProgramme } from "@/lib/core/meetings/rules/exchange/read-programme"
import { readSketch } from "@/lib/core/venues/rules/exchange/sketch"
import type { Cell, Table } from "@/lib/kernel/sheets/sheet"
import { room } from "@/tests/rules/schedule/conflicts/plans"
import { calendar, entry } from "@/tests/support/calendar"
import { growsTooFast } from "@/tests/support/growth"
import { readPeople } from "@/tests/support/imports/lists/people"
import { readScheduleTables } from "@/tests/support/imports/lists/schedule"
import { readVenues } from "@/tests/support/imports/lists/venues"
import { randomOf } from "@/tests/support/random"
import { rounds } from "@/tests/support/rounds"

const context = {
  zone: "Asia/Shanghai",
  startsOn: null,
  endsOn: null,
  today: "2027-02-20",
  rooms: [room("r1", { name: "第一会议室" }), room("r2", { name: "第二会议室" })],
  roster: { groups: [], participants: [] },
  knownCodes: [],
  kindNames: {},
}
const people = (tables: Table[]) => readPeople(tables)
const rooms = (tables: Table[]) => readVenues(tables)
const schedule = (tables: Table[]) => readScheduleTables(tables, context)
const hall = (tables: Table[]) => readSketch(tables, "大会议室")

type File = readonly [name: string, read: (tables: Table[]) => unknown, rows: readonly string[]]
const FILES: readonly File[] = [
  [
    "people",
    people,
    ["姓名|性别|民族|单位|职务|手机|饮食禁忌|邮箱", "张伟|男|汉族|甲局|局长|13800001111|清真|a@example.cn"],
  ],
  ["names alone", people, ["城关镇代表团", "团长：张伟", "1. 李娜 甲局"]],
  ["a text", schedule, ["3月1日", "9:00-10:00 党组会", "地点：第一会议室"]],
  ["rooms", rooms, ["场馆|会场|楼层|容纳人数|设备|状态", "云溪宾馆|第一会议室|2|剧院式300人，课桌式150人|投影|可用"]],
  ["ways", rooms, ["从|到|分钟", "甲|乙|15"]],
  [
    "schedule",
    schedule,
    ["日期|时间|会议|会议室|参加人员|备注", "2027-03-05|9:00-10:00|党组会|第一会议室|张伟、李娜|无"],
  ],
  ["days above", schedule, ["时间|3月1日|3月2日", "8:30-10:00|甲会（第一会议室）|乙会", "14:30-16:00|丙会|丁会"]],
  ["rooms above", schedule, ["时间|第一会议室|第二会议室", "8:30-10:00|甲会|乙会", "14:30-16:00|丙会|丁会"]],
  ["hall", hall, ["|主席台|", "1|2|3", "一排|张伟|李娜"]],
]
const SIGNS = [
  ...["(", "[", "（", "、", "-", ":", "/", "0", " ", "张", "\n", "；", ")", "a"],
  ...["()", "0 ", "会 ", "（会）", "张伟、", "\n会", "，会", ",0", "1:00 ", "第", "\u3000。"],
]

/** The file with one of its cells, or a whole row of them, made longer by a repeated text. */
function lengthened(rows: readonly string[], seed: number): (size: number) => Table[] {
  const random = randomOf(seed)
  const at = random(rows.length)
  const columns = rows[at]?.split("|").length ?? 1
  const place = random(columns + 1)
  const sign = SIGNS[random(SIGNS.length)] ?? " "
  const before = random(2) === 0
  const behind = random(2) === 0
  return (size) => {
    const run = sign.repeat(size / sign.length)
    const cellOf = (text: string, row: number, column: number): Cell => {
      if (row !== at || (place < columns && place !== column)) return text === "" ? null : text
      return `${before ? text : ""}${run}${behind ? text : ""}`
    }
    return [{ sheet: "表", rows: rows.map((line, row) => line.split("|").map((text, x) => cellOf(text, row, x))) }]
  }
}

test.each(FILES)("%s: a long cell takes as long as it is", (_, read, rows) => {
  const slow = Array.from({ length: rounds(15, 60) }, (_, seed) => seed).filter((seed) => {
    const file = lengthened(rows, seed)
    return growsTooFast((size) => read(file(size)), 8000)
  })
  expect(slow).toEqual([])
})

const LINES = ["SUMMARY", "LOCATION", "DESCRIPTION", "DTEND", "RRULE", "EXDATE", "ATTENDEE", "ATTENDEE;CN", "DURATION"]

test.each(LINES)("calendar: a long %s takes as long as it is", (name) => {
  const slow = [...SIGNS, ";", "=", ",", "\\", '"', "\r\n "].filter((sign) =>
    growsTooFast((size) => {
      const lines = entry("DTSTART:20270112T003000Z", `${name}:${sign.repeat(size / sign.length)}`)
      readProgramme(calendar(...lines), { zone: "Asia/Shanghai", window: null })
    }, 8000),
  )
  expect(slow).toEqual([])
})
