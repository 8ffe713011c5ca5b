import { readFileSync } from "node:fs"
import { describe, expect, test } from "vitest"
import type { ScheduleEntry, ScheduleRead } from "@/lib/core/meetings/rules/import/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, stampOf, timeOf } from "@/lib/kernel/zoned"
import { readTables } from "@/lib/platform/xlsx"
import { readScheduleTables } from "@/tests/support/imports/lists/schedule"

const ZONE = "Asia/Shanghai"
const context = {
  zone: ZONE,
  startsOn: null,
  endsOn: null,
  today: "2026-02-20",
  rooms: null,
  roster: { groups: [], participants: [] },
  knownCodes: [],
  kindNames: {},
}

async function readFile(name: string): Promise<ScheduleRead> {
  const tables = await readTables({ name, bytes: readFileSync(`tests/fixtures/sheets/${name}`) })
  if (!tables.ok) throw new Error(tables.refusal.code)
  return readScheduleTables(tables.value, context, { hidden: "read" })
}

const stamp = (minutes: number | null): string => (minutes === null ? "" : stampOf(fromMinutes(minutes), ZONE).slice(5))
const meetings = ({ entries }: ScheduleRead): string[] =>
  entries.map(({ title, from, to }) => `${title} ${stamp(from)} – ${stamp(to)}`)
const codes = (list: readonly { code: string }[]): string[] => list.map(({ code }) => code)

describe("files that other programs and people make", () => {
  test.each<[file: string, meetings: string[], notes: string[]]>([
    ["days-from-1904.xlsx", ["预备会议 03-05 08:30 – 03-05 10:00", "主席团会议 03-05 09:30 – 03-05 11:00"], []],
    ["formulas.xlsx", ["第一天 03-05 08:30 – 03-05 10:00", "第二天 03-06 10:00 – 03-06 11:00"], ["formula_results"]],
    [
      "hidden-rows.xlsx",
      [
        "预备会议 03-05 08:30 – 03-05 10:00",
        "已取消的会 03-05 09:00 – 03-05 09:30",
        "主席团会议 03-05 11:00 – 03-05 12:00",
      ],
      [],
    ],
    ["two-headers.xlsx", ["预备会议 03-05 08:30 – 03-05 10:00", "主席团会议 03-05 11:00 – 03-05 12:00"], []],
    [
      "day-rows.xlsx",
      [
        "预备会议 03-05 08:30 – 03-05 10:00",
        "主席团会议 03-05 14:30 – 03-05 17:00",
        "全体会议 03-06 09:00 – 03-06 11:30",
      ],
      ["year_assumed"],
    ],
    ["zip64.xlsx", ["预备会议 03-05 08:30 – 03-05 10:00", "主席团会议 03-05 09:30 – 03-05 11:00"], []],
    ["outlook.xlsx", ["周例会 03-05 08:30 – 03-05 10:00", "跨夜 03-05 22:00 – 03-06 01:00"], []],
    ["no-year.xlsx", ["预备会议 03-05 08:30 – 03-05 10:00", "主席团会议 03-05 09:30 – 03-05 11:00"], ["year_assumed"]],
    [
      "range-of-days.xlsx",
      [
        "展览 03-05 09:00 – 03-05 17:00",
        "展览 03-06 09:00 – 03-06 17:00",
        "展览 03-07 09:00 – 03-07 17:00",
        "撞展览 03-06 10:00 – 03-06 11:00",
      ],
      ["year_assumed"],
    ],
    [
      "part-of-day.xlsx",
      [
        "预备会议 03-05 08:30 – 03-05 10:00",
        "代表团会议 03-05 14:30 – 03-05 17:00",
        "主席团会议 03-05 15:00 – 03-05 16:00",
      ],
      [],
    ],
    ["commas-in-notes.csv", ["预备会议 03-05 08:30 – 03-05 10:00", "主席团会议 03-05 09:30 – 03-05 11:00"], []],
  ])("%s", async (file, expected, notes) => {
    const read = await readFile(file)
    expect(meetings(read)).toEqual(expected)
    expect(codes(read.notes)).toEqual(notes)
    expect(read.problems.filter(({ severity }) => severity === "error")).toEqual([])
  })

  test("a Word table without headings is read whole", async () => {
    const read = await readFile("../ledgers/schedule-no-heading.docx")
    expect(read.entries.map(({ title }) => title)).toEqual([
      "代表报到",
      "领取证件",
      "召集人会议",
      "集体合影",
      "开幕大会",
    ])
  })

  test("a day that cannot be read is told, and the rows below do not take an older one", async () => {
    const read = await readFile("day-after-unreadable.xlsx")
    expect(read.entries.every(({ title, from }) => title === "预备会议" || stamp(from).startsWith("03-06"))).toBe(true)
    expect(read.entries).toHaveLength(3)
  })
})

/** The day and the time of each row of forms.csv, by its code. Refused rows have the reason instead. */
const FORMS: Readonly<Record<string, string>> = {
  r00: "03-05 08:30-10:00",
  r01: "03-05 08:30-10:00",
  r02: "03-05 08:30-10:00",
  r03: "03-05 14:30-17:00",
  r04: "03-05 14:30-17:00",
  r05: "03-05 14:30-17:30",
  r06: "03-05 14:30-17:30",
  r07: "03-05 14:30-17:30",
  r08: "03-05 14:30-17:30",
  r09: "03-05 14:30-17:30",
  r10: "03-05 14:30-17:30",
  r11: "03-05 14:30-17:30",
  r12: "03-05 14:30-17:30",
  r13: "03-05 14:30-17:30",
  r14: "03-05 12:00-13:30",
  r15: "03-05 19:00-21:00",
  r16: "03-05 22:00-+1 00:00",
  r17: "03-05 22:00-+1 00:00",
  r18: "03-05 00:30-01:30",
  r19: "03-05 23:00-+1 01:00",
  r20: "03-05 22:00-+1 01:00",
  r21: "03-05 22:00-+1 01:00",
  r22: "03-05 08:30-10:00 | remark_unread",
  r23: "time_missing",
  r24: "03-05 00:00-+1 00:00 | all_day",
  r25: "03-05 08:30-10:00",
  r26: "03-05 08:30-10:00",
  r27: "03-05 08:30-10:00",
  r28: "03-05 08:30-10:00",
  r29: "03-05 08:30-10:00",
  r30: "03-05 12:30-13:30",
  r31: "03-05 08:30-10:00",
  r32: "03-05 08:30-10:00",
  r33: "day_ambiguous",
  r34: "day_ambiguous",
  r35: "day_ambiguous",
  r36: "03-05 08:30-10:00",
  r37: "03-05 08:30-10:00 | 03-06 08:30-10:00",
  r38: "03-05 08:30-10:00 | 03-06 08:30-10:00 | 03-07 08:30-10:00",
  r39: "03-05 08:30-10:00 | 03-06 08:30-10:00 | 03-07 08:30-10:00",
  r40: "03-05 08:30-10:00",
  r41: "03-05 08:30-10:00",
  r42: "03-05 08:30-10:00",
  r43: "03-05 08:30-10:00",
  r44: "03-05 08:30-10:00",
  r45: "03-05 08:30-10:00",
  r46: "03-05 08:30-10:00",
  r47: "03-05 08:30-10:00",
  r48: "03-05 08:30-10:00",
  r49: "03-05 08:30-10:00 | weekday_disagrees",
  r50: "day_unreadable",
  r51: "03-05 08:30-10:00",
  r52: "time_unreadable",
  r53: "03-05 08:30-10:00",
  r54: "03-05 08:30-10:00",
  r55: "03-05 08:30-10:00 | 03-05 15:00-17:00",
  r56: "03-05 09:00-11:30 | 03-05 14:30-17:00",
  r57: "03-06 00:00-01:00",
  r58: "03-05 12:30-14:00",
  r59: "03-05 08:30-17:30",
  r60: "03-05 09:00-15:00",
  r61: "03-05 09:00-15:00 | afternoon_assumed",
  r62: "03-05 14:30-16:00",
  r63: "03-05 18:00-19:00",
  r64: "03-05 20:00-21:00",
  r65: "03-05 14:00-16:30",
  r66: "03-05 14:30-17:00",
  r67: "03-05 14:30-17:30",
  r68: "03-05 14:30-17:30",
  r69: "03-05 14:30-17:30",
  r70: "time_missing",
  r71: "03-05 14:30-17:30",
  r72: "time_missing",
  r73: "03-05 15:00-17:00",
  r74: "time_unreadable",
  r75: "03-05 08:30-10:00",
}

test("every form of day and time is read whole or refused by name", async () => {
  const { entries, problems } = await readFile("forms.csv")
  const when = ({ from, to }: ScheduleEntry): string => {
    const start = fromMinutes(from ?? 0)
    const end = fromMinutes(to ?? 0)
    const next = dayOf(start, ZONE) === dayOf(end, ZONE) ? "" : "+1 "
    return `${dayOf(start, ZONE).slice(5)} ${timeOf(start, ZONE)}-${next}${timeOf(end, ZONE)}`
  }
  const read: Record<string, string> = {}
  for (let row = 2; row <= 77; row++) {
    const own = entries.filter((entry) => entry.row === row).map(when)
    const told = problems.filter((problem) => problem.row === row && problem.severity !== "note")
    const code = `r${String(row - 2).padStart(2, "0")}`
    read[code] = [...own, ...codes(told)].join(" | ")
  }
  expect(read).toEqual(FORMS)
})
