import { describe, expect, test } from "vitest"
import { readProgramme } from "@/lib/core/meetings/rules/exchange/read-programme"

const ASK = { zone: "Asia/Shanghai", window: null }
const read = (value: unknown) => readProgramme(new TextEncoder().encode(JSON.stringify(value, null, 1)), ASK)
/** Beijing time and length, title, room and people. */
const readings = (value: unknown): string[] =>
  read(value).programme.meetings.map(({ from, to, title, room, otherRooms, people }) => {
    const start = new Date((from + 480) * 60_000).toISOString().slice(5, 16).replace("T", " ")
    return [start, to - from, title, room, ...otherRooms, ...(people ?? []).map(({ name }) => name)].join(" ").trim()
  })

test.each<[string, unknown, string[]]>([
  [
    "Indico: events with day, clock and zone apart",
    {
      count: 1,
      results: [
        {
          id: "7",
          title: "专题会",
          roomFullname: "三楼",
          room: "301",
          location: "办公楼",
          startDate: { date: "2026-03-10", time: "09:00:00", tz: "Asia/Shanghai" },
          endDate: { date: "2026-03-10", time: "10:30:00", tz: "Asia/Shanghai" },
        },
      ],
    },
    ["03-10 09:00 90 专题会 301"],
  ],
  [
    "Indico: a timetable, whose sessions stand for their parts",
    {
      results: {
        "7": {
          "20260310": {
            s1: {
              title: "上午",
              id: "s1",
              room: "甲厅",
              startDate: { date: "2026-03-10", time: "09:00:00", tz: "Europe/Zurich" },
              endDate: { date: "2026-03-10", time: "12:00:00", tz: "Europe/Zurich" },
              entries: {
                c1: {
                  title: "报告一",
                  id: "c1",
                  room: "甲厅",
                  duration: 30,
                  startDate: { date: "2026-03-10", time: "09:00:00", tz: "Europe/Zurich" },
                  presenters: [{ name: "王伟", email: "" }],
                },
              },
            },
          },
        },
      },
    },
    ["03-10 16:00 30 报告一 甲厅 王伟"],
  ],
  [
    "pretalx: talks with rooms and speakers by id",
    {
      talks: [
        {
          code: "ABC",
          id: 1,
          title: "开场",
          start: "2026-03-10T09:00:00+08:00",
          end: "2026-03-10T09:30:00+08:00",
          room: 5,
          speakers: ["X1"],
        },
        {
          code: null,
          id: 2,
          title: { en: "Break", "zh-hans": "茶歇" },
          start: "2026-03-10T09:30:00+08:00",
          duration: 15,
          room: 5,
        },
      ],
      rooms: [{ id: 5, name: { en: "Main hall" } }],
      speakers: [{ code: "X1", name: "李四" }],
    },
    ["03-10 09:00 30 开场 Main hall 李四", "03-10 09:30 15 茶歇 Main hall"],
  ],
  [
    "pretalx: submissions with a slot",
    {
      results: [
        {
          code: "ABC",
          title: "开场",
          speakers: [{ code: "X1", name: "李四" }],
          slot: { start: "2026-03-10T09:00:00+08:00", end: "2026-03-10T09:30:00+08:00", room: { en: "Main hall" } },
        },
      ],
    },
    ["03-10 09:00 30 开场 Main hall 李四"],
  ],
  [
    "Google Calendar, recurring",
    {
      summary: "办公室",
      items: [
        {
          iCalUID: "a@google",
          summary: "例会",
          location: "三楼",
          recurrence: ["RRULE:FREQ=WEEKLY;COUNT=2"],
          start: { dateTime: "2026-03-10T09:00:00+08:00", timeZone: "Asia/Shanghai" },
          end: { dateTime: "2026-03-10T10:00:00+08:00", timeZone: "Asia/Shanghai" },
          attendees: [
            { email: "w@x", displayName: "王伟" },
            { email: "l@x", displayName: "李四", responseStatus: "declined" },
            { email: "r@x", displayName: "三楼", resource: true },
          ],
        },
        {
          iCalUID: "b@google",
          summary: "备忘",
          transparency: "transparent",
          start: { date: "2026-03-10" },
          end: { date: "2026-03-11" },
        },
      ],
    },
    ["03-10 09:00 60 例会 三楼 王伟", "03-17 09:00 60 例会 三楼 王伟"],
  ],
  [
    "Google: an exception with its zone",
    [
      {
        summary: "例会",
        recurrence: ["RRULE:FREQ=WEEKLY;COUNT=3", "EXDATE;TZID=Asia/Shanghai:20260317T090000"],
        start: { dateTime: "2026-03-10T09:00:00+08:00" },
        end: { dateTime: "2026-03-10T10:00:00+08:00" },
      },
    ],
    ["03-10 09:00 60 例会", "03-24 09:00 60 例会"],
  ],
  [
    "Microsoft 365",
    {
      value: [
        {
          id: "x",
          subject: "碰头会",
          showAs: "busy",
          location: { displayName: "第一会议室; 第二会议室" },
          start: { dateTime: "2026-03-10T01:00:00.0000000", timeZone: "UTC" },
          end: { dateTime: "2026-03-10T02:00:00.0000000", timeZone: "UTC" },
          organizer: { emailAddress: { name: "王伟", address: "w@x" } },
          attendees: [
            { type: "required", status: { response: "accepted" }, emailAddress: { name: "李四", address: "l@x" } },
          ],
        },
      ],
    },
    ["03-10 09:00 60 碰头会 第一会议室 第二会议室 李四 王伟"],
  ],
  [
    "Feishu, in seconds",
    {
      data: {
        items: [
          {
            event_id: "x",
            summary: "周会",
            location: { name: "三楼" },
            start_time: { timestamp: "1773104400", timezone: "Asia/Shanghai" },
            end_time: { timestamp: "1773108000", timezone: "Asia/Shanghai" },
          },
        ],
      },
    },
    ["03-10 09:00 60 周会 三楼"],
  ],
  [
    "MRBS",
    { entries: [{ id: 5, name: "例会", start_time: 1773104400, end_time: 1773108000, room_name: "第一会议室" }] },
    ["03-10 09:00 60 例会 第一会议室"],
  ],
  [
    "FullCalendar",
    [{ title: "例会", start: "2026-03-10T09:00:00", end: "2026-03-10T10:00:00", extendedProps: { room: "A厅" } }],
    ["03-10 09:00 60 例会 A厅"],
  ],
  [
    "FullCalendar with rooms as resources",
    {
      resources: [{ id: "r1", title: "第一会议室" }],
      events: [
        { title: "甲", start: "2026-03-10T09:00:00", end: "2026-03-10T10:00:00", resourceId: "r1" },
        { title: "乙", start: "2026-03-10T09:00:00", end: "2026-03-10T10:00:00", resourceIds: ["A厅"] },
      ],
    },
    ["03-10 09:00 60 甲 第一会议室", "03-10 09:00 60 乙 A厅"],
  ],
  [
    "a plain list, with Chinese names of its fields",
    [
      {
        主题: "例会",
        日期: "2026-03-10",
        开始时间: "9:00",
        结束时间: "10:00",
        地点: "三楼",
        参会人员: ["王伟", "李四"],
      },
    ],
    ["03-10 09:00 60 例会 三楼 王伟 李四"],
  ],
])("%s", (_, value, expected) => {
  expect(readings(value)).toEqual(expected)
})

describe("what is none", () => {
  test("one event without a readable time is named with its line, the others are read", () => {
    const { programme, faults } = read([
      { id: 1, title: "甲", start: "明天", end: "后天" },
      { id: 2, title: "乙", start: "2026-03-10T09:00:00+08:00", end: "2026-03-10T10:00:00+08:00" },
    ])
    expect([faults, programme.meetings.map(({ title }) => title)]).toEqual([[], ["乙"]])
    expect(programme.left).toMatchObject([{ line: 2, code: "time_unreadable" }])
  })
  test("a JSON file without events is refused", () => {
    expect(read({ name: "x", list: [1, 2] }).faults).toMatchObject([{ code: "missing" }])
  })
})
