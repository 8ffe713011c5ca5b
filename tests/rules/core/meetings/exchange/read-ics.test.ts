import { describe, expect, test } from "vitest"
import { readProgramme } from "@/lib/core/meetings/rules/exchange/read-programme"
import { calendar, entry } from "@/tests/support/calendar"

const ASK = { zone: "Asia/Shanghai", window: null }
const read = (...lines: string[]) => readProgramme(calendar(...lines), ASK)
const iso = (minutes: number): string => new Date(minutes * 60_000).toISOString().slice(0, 16)
const times = (...lines: string[]): string[] => {
  const { programme, faults } = read(...lines)
  expect(faults).toEqual([])
  return programme.meetings.map(({ from, to }) => `${iso(from)}/${to - from}`)
}
/** What could not be read: the whole file, or parts of it. */
const faults = (...lines: string[]) => {
  const { faults, programme } = read(...lines)
  return [...faults, ...programme.left].map(({ line, code }) => `${line} ${code}`)
}

/** A zone by its own rules, under a name nobody knows. */
const OWN_ZONE = [
  "BEGIN:VTIMEZONE",
  "TZID:Amtszeit",
  "BEGIN:STANDARD",
  "DTSTART:16010101T030000",
  "RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10",
  "TZOFFSETFROM:+0200",
  "TZOFFSETTO:+0100",
  "END:STANDARD",
  "BEGIN:DAYLIGHT",
  "DTSTART:16010101T020000",
  "RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=3",
  "TZOFFSETFROM:+0100",
  "TZOFFSETTO:+0200",
  "END:DAYLIGHT",
  "END:VTIMEZONE",
]

describe("times", () => {
  test.each<[string, string[], string]>([
    ["in UTC", ["DTSTART:20270112T003000Z", "DTEND:20270112T013000Z"], "2027-01-12T00:30/60"],
    ["in a zone", ["DTSTART;TZID=Asia/Shanghai:20270112T083000", "DURATION:PT1H30M"], "2027-01-12T00:30/90"],
    ["in a quoted zone", ['DTSTART;TZID="Asia/Shanghai":20270112T083000', "DURATION:PT1H"], "2027-01-12T00:30/60"],
    [
      "in a zone under a path",
      ["DTSTART;TZID=/ex.org/2027/Asia/Shanghai:20270112T083000", "DURATION:PT1H"],
      "2027-01-12T00:30/60",
    ],
    [
      "from one zone to another",
      ["DTSTART;TZID=Asia/Shanghai:20270112T083000", "DTEND;TZID=Asia/Tokyo:20270112T103000"],
      "2027-01-12T00:30/60",
    ],
    ["floating: as asked", ["DTSTART:20270112T083000", "DURATION:PT1H"], "2027-01-12T00:30/60"],
    ["across midnight", ["DTSTART:20270112T150000Z", "DTEND:20270112T170000Z"], "2027-01-12T15:00/120"],
    [
      "a day by the wall clock over its change",
      ["DTSTART;TZID=Europe/Berlin:20270327T120000", "DURATION:P1D"],
      "2027-03-27T11:00/1380",
    ],
    [
      "through the hour that comes twice",
      ["DTSTART;TZID=Europe/Berlin:20271031T013000", "DTEND;TZID=Europe/Berlin:20271031T033000"],
      "2027-10-30T23:30/180",
    ],
    ["a week", ["DTSTART:20270112T003000Z", "DURATION:PT36H"], "2027-01-12T00:30/2160"],
  ])("%s", (_, lines, expected) => {
    expect(times(...entry(...lines))).toEqual([expected])
  })

  test("a zone the file defines itself is judged by its rules, winter and summer", () => {
    const at = (uid: string, day: string) => entry(`UID:${uid}`, `DTSTART;TZID=Amtszeit:${day}T090000`, "DURATION:PT1H")
    expect(times(...OWN_ZONE, ...at("w", "20270112"), ...at("s", "20270712"))).toEqual([
      "2027-01-12T08:00/60",
      "2027-07-12T07:00/60",
    ])
    const gap = entry("DTSTART;TZID=Amtszeit:20270328T023000", "DURATION:PT1H")
    expect(read(...OWN_ZONE, ...gap).faults).toMatchObject([{ code: "time_in_gap", line: 22 }])
  })

  const inOwnZone = (stamp: string): string[] =>
    entry(`UID:${stamp}`, `DTSTART;TZID=Amtszeit:${stamp}`, "DURATION:PT1H")

  test("a defined zone: a repeated hour is the first of the two", () => {
    expect(times(...OWN_ZONE, ...inOwnZone("20271031T023000"), ...inOwnZone("20271031T030000"))).toEqual([
      "2027-10-31T00:30/60",
      "2027-10-31T02:00/60",
    ])
  })

  test("a zone defined by dates holds before its first change, from DTSTART, and from each date of a list", () => {
    const starts = ["DTSTART:20261025T030000", "DTSTART:20260329T020000"]
    const dates = ["RDATE:20271031T030000,20281029T030000", "RDATE:20270328T020000,20280326T020000"]
    const zone = OWN_ZONE.map((line) =>
      line.startsWith("DTSTART") ? (starts.shift() ?? "") : line.startsWith("RRULE") ? (dates.shift() ?? "") : line,
    )
    expect(
      times(...zone, ...["20260112", "20260712", "20280712"].flatMap((day) => inOwnZone(`${day}T090000`))),
    ).toEqual(["2026-01-12T08:00/60", "2026-07-12T07:00/60", "2028-07-12T07:00/60"])
  })

  test.each(["FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30", "FREQ=SECONDLY", "FREQ=YEARLY;BYDAY=SU"])(
    "a zone whose clocks change by %s is refused",
    (rule) => {
      const zone = OWN_ZONE.map((line) => (line.startsWith("RRULE") ? `RRULE:${rule}` : line))
      expect(faults(...zone, ...inOwnZone("20270112T090000"))).toEqual(["22 zone_unknown"])
    },
  )

  test("zones beyond the limit for a file's rules are refused", () => {
    const lines = Array.from({ length: 25 }, (_, n) =>
      [...OWN_ZONE, ...inOwnZone("20270112T090000")].map((line) => line.replace(/Amtszeit|UID:/, `$&${n}`)),
    )
    const { meetings, left } = read(...lines.flat()).programme
    expect([meetings.length, left.map(({ code }) => code)]).toEqual([20, Array(5).fill("zone_unknown")])
  })

  test("the calendar's own zone goes before the one asked for, and nothing is assumed then", () => {
    const { programme } = read("X-WR-TIMEZONE:Europe/Berlin", ...entry("DTSTART:20270112T083000", "DURATION:PT1H"))
    expect([programme.zone, programme.notes, iso(programme.meetings[0]?.from ?? 0)]).toEqual([
      "Europe/Berlin",
      [],
      "2027-01-12T07:30",
    ])
    expect(read(...entry("DTSTART:20270112T083000", "DURATION:PT1H")).programme.notes).toEqual([
      { code: "zone_assumed", line: 7, zone: "Asia/Shanghai", count: 1 },
    ])
  })
})

describe("what an entry says", () => {
  test("texts unfolded by octets, unescaped; people with their roles; room; state", () => {
    const title = "县人大常委会主任会议，研究议程、日程（第十次）"
    const octets = new TextEncoder().encode(`SUMMARY:${title}`)
    const folded = [...octets].flatMap((octet, at) => (at > 0 && at % 20 === 0 ? [13, 10, 32, octet] : [octet]))
    const head = "BEGIN:VCALENDAR\r\nBEGIN:VEVENT\r\nUID:a\r\nDTSTART:20270112T003000Z\r\nDURATION:PT1H\r\n"
    const tail = [
      "",
      "LOCATION:云溪宾馆·第一会议室",
      "DESCRIPTION:一、审议\\n二、其他\\, 未定\\; 完",
      'ATTENDEE;CN="王, 伟";ROLE=CHAIR:mailto:Wang@Example.org',
      "ATTENDEE;CN=李四;ROLE=OPT-PARTICIPANT:mailto:li@example.org",
      "ATTENDEE;PARTSTAT=DECLINED;CN=赵六:mailto:zhao@example.org",
      "ATTENDEE;CUTYPE=ROOM;CN=三楼:mailto:room@example.org",
      "SEQUENCE:3",
      "STATUS:CANCELLED",
      "BEGIN:VALARM",
      "TRIGGER:-PT15M",
      "DESCRIPTION:别忘了",
      "END:VALARM",
      "END:VEVENT",
      "END:VCALENDAR",
    ].join("\n")
    const text = new TextEncoder()
    const bytes = Uint8Array.from([...text.encode(head), ...folded, ...text.encode(tail)])
    const { programme, faults } = readProgramme(bytes, ASK)
    expect(faults).toEqual([])
    expect(programme.meetings).toMatchObject([
      {
        id: "a",
        title,
        room: "云溪宾馆·第一会议室",
        description: "一、审议\n二、其他, 未定; 完",
        sequence: 3,
        cancelled: true,
        people: [
          { id: "wang@example.org", name: "王, 伟", role: "CHAIR", optional: false },
          { id: "li@example.org", name: "李四", role: "ATTEND", optional: true },
        ],
      },
    ])
  })

  test("an id stays as written, and texts are unescaped once", () => {
    const lines = [
      "UID:a\\,b",
      "SUMMARY:C:\\\\new",
      "CATEGORIES:,Law\\, tax",
      "DTSTART:20270112T003000Z",
      "DURATION:PT1H",
    ]
    const { programme } = read("X-WR-CALNAME:Board\\, 2027", ...entry(...lines))
    expect(programme).toMatchObject({
      title: "Board, 2027",
      meetings: [{ id: "a\\,b", title: "C:\\new", track: "Law, tax" }],
    })
  })

  test("nobody named is not the same as nobody there; a booked room stands for a place", () => {
    const { programme } = read(
      ...entry("UID:1", "DTSTART:20270112T003000Z", "DURATION:PT1H"),
      ...entry("UID:2", "DTSTART:20270112T003000Z", "DURATION:PT1H", "ATTENDEE;CUTYPE=ROOM;CN=三楼:mailto:r@x"),
    )
    expect(programme.meetings.map(({ people, room }) => [people, room])).toEqual([
      [null, ""],
      [[], "三楼"],
    ])
  })

  test("whole days and reminders without an end are no meetings, and said so", () => {
    const { programme, faults } = read(
      ...entry("UID:1", "DTSTART;VALUE=DATE:20270112"),
      ...entry("UID:2", "DTSTART:20270112T003000Z"),
      "BEGIN:VTODO",
      "UID:3",
      "END:VTODO",
    )
    expect([faults, programme.meetings]).toEqual([[], []])
    expect(programme.notes.map(({ code }) => code).sort()).toEqual(["all_day_left_out", "no_end_left_out"])
  })
})

describe("recurring entries", () => {
  const monday = ["DTSTART;TZID=Asia/Shanghai:20270104T090000", "DURATION:PT1H"]

  test.each<[string, string[], string[]]>([
    ["weekly, by count", ["RRULE:FREQ=WEEKLY;COUNT=3"], ["2027-01-04T01:00", "2027-01-11T01:00", "2027-01-18T01:00"]],
    [
      "until a time in UTC, that one included",
      ["RRULE:FREQ=WEEKLY;UNTIL=20270111T010000Z"],
      ["2027-01-04T01:00", "2027-01-11T01:00"],
    ],
    ["until a day, all of it included", ["RRULE:FREQ=WEEKLY;UNTIL=20270111"], ["2027-01-04T01:00", "2027-01-11T01:00"]],
    [
      "without one",
      ["RRULE:FREQ=WEEKLY;COUNT=3", "EXDATE;TZID=Asia/Shanghai:20270111T090000"],
      ["2027-01-04T01:00", "2027-01-18T01:00"],
    ],
    ["without a day", ["RRULE:FREQ=WEEKLY;COUNT=2", "EXDATE;VALUE=DATE:20270111"], ["2027-01-04T01:00"]],
    [
      "with one more",
      ["RRULE:FREQ=WEEKLY;COUNT=1", "RDATE:20270106T020000Z"],
      ["2027-01-04T01:00", "2027-01-06T02:00"],
    ],
    [
      "every second Tuesday of the month",
      ["RRULE:FREQ=MONTHLY;BYDAY=2TU;COUNT=2"],
      ["2027-01-12T01:00", "2027-02-09T01:00"],
    ],
  ])("%s", (_, rule, starts) => {
    expect(times(...entry(...monday, ...rule))).toEqual(starts.map((start) => `${start}/60`))
  })

  test("one occurrence moved stays that occurrence, wherever it stands in the file", () => {
    const moved = entry(
      "SUMMARY:例会（改期）",
      "RECURRENCE-ID;TZID=Asia/Shanghai:20270111T090000",
      "DTSTART:20270112T060000Z",
      "DTEND:20270112T070000Z",
    )
    const { programme } = read(...moved, ...entry(...monday, "RRULE:FREQ=WEEKLY;COUNT=3"))
    expect(programme.meetings.map(({ id, from, series }) => [id, iso(from), series]).sort()).toEqual([
      ["a@test#20270104T010000Z", "2027-01-04T01:00", "a@test"],
      ["a@test#20270111T010000Z", "2027-01-12T06:00", "a@test"],
      ["a@test#20270118T010000Z", "2027-01-18T01:00", "a@test"],
    ])
    expect(programme.notes).toContainEqual(expect.objectContaining({ code: "series", count: 2 }))
  })

  test("the wall clock holds over its change; an occurrence in the gap goes by the offset before it, and is noted", () => {
    const berlin = (clock: string) => [
      `DTSTART;TZID=Europe/Berlin:20270327T${clock}`,
      "DURATION:PT1H",
      "RRULE:FREQ=DAILY;COUNT=3",
    ]
    expect(times(...entry(...berlin("090000")))).toEqual([
      "2027-03-27T08:00/60",
      "2027-03-28T07:00/60",
      "2027-03-29T07:00/60",
    ])
    const { programme, faults } = read(...entry(...berlin("023000")))
    expect(faults).toEqual([])
    expect(programme.meetings.map(({ from }) => iso(from))).toEqual([
      "2027-03-27T01:30",
      "2027-03-28T01:30",
      "2027-03-29T00:30",
    ])
    expect(programme.notes).toContainEqual(
      expect.objectContaining({ code: "occurrence_in_gap", at: "2027-03-28 02:30" }),
    )
  })

  test("without an end: inside the window, or for a year", () => {
    const endless = calendar(...entry(...monday, "RRULE:FREQ=WEEKLY"))
    const window = { from: Date.UTC(2029, 5, 1) / 60_000, to: Date.UTC(2029, 5, 15) / 60_000 }
    const inside = readProgramme(endless, { zone: "Asia/Shanghai", window }).programme.meetings
    expect(inside.map(({ from }) => iso(from))).toEqual(["2029-06-04T01:00", "2029-06-11T01:00"])
    expect(readProgramme(endless, ASK).programme.meetings).toHaveLength(53)
  })
})

describe("bad input is a sentence's worth of fault with its line", () => {
  test.each<[string, string[], string[]]>([
    ["ends before it starts", entry("DTSTART:20270112T013000Z", "DTEND:20270112T003000Z"), ["7 ends_before_start"]],
    ["ends when it starts", entry("DTSTART:20270112T013000Z", "DTEND:20270112T013000Z"), ["7 ends_before_start"]],
    ["P1H", entry("DTSTART:20270112T013000Z", "DURATION:P1H"), ["8 duration_unreadable"]],
    ["a month", entry("DTSTART:20270112T013000Z", "DURATION:P1M"), ["8 duration_unreadable"]],
    ["a fraction", entry("DTSTART:20270112T013000Z", "DURATION:PT1.5H"), ["8 duration_unreadable"]],
    [
      "a lunar rule",
      entry("DTSTART:20270112T013000Z", "DURATION:PT1H", "RRULE:RSCALE=CHINESE;FREQ=YEARLY"),
      ["9 rule_unreadable"],
    ],
    [
      "never, day by day",
      entry("DTSTART:20270112T013000Z", "DURATION:PT1H", "RRULE:FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30;COUNT=3"),
      ["9 rule_unreadable"],
    ],
    [
      "a parameter without a value",
      entry("LOCATION;QUOTED-PRINTABLE;CHARSET=UTF-8:=41", "DTSTART:20270112T013000Z", "DURATION:PT1H"),
      ["7 ics_broken"],
    ],
    ["less than nothing", entry("DTSTART:20270112T013000Z", "DURATION:-PT1H"), ["7 ends_before_start"]],
    ["40 hours", entry("DTSTART:20270112T013000Z", "DURATION:PT40H"), ["7 too_long"]],
    ["no such zone", entry("DTSTART;TZID=Mars/Olympus:20270112T013000", "DURATION:PT1H"), ["7 zone_unknown"]],
    ["a gap of the clock", entry("DTSTART;TZID=Europe/Berlin:20270328T023000", "DURATION:PT1H"), ["7 time_in_gap"]],
    ["no such day", entry("DTSTART:20270230T013000Z", "DURATION:PT1H"), ["7 time_unreadable"]],
    [
      "every second",
      entry("DTSTART:20270112T013000Z", "DURATION:PT1H", "RRULE:FREQ=SECONDLY"),
      ["9 rule_too_frequent"],
    ],
    [
      "60 times an hour",
      entry("DTSTART:20270112T013000Z", "DURATION:PT1H", "RRULE:FREQ=DAILY;BYMINUTE=0,1,2,3;COUNT=3"),
      ["9 rule_too_frequent"],
    ],
    [
      "never",
      entry("DTSTART:20270112T013000Z", "DURATION:PT1H", "RRULE:FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=30;COUNT=3"),
      ["9 rule_unreadable"],
    ],
    [
      "no rule",
      entry("DTSTART:20270112T013000Z", "DURATION:PT1H", "RRULE:FREQ=WEEKLY;COUNT=2;UNTIL=20270201"),
      ["9 rule_unreadable"],
    ],
    ["not closed", ["BEGIN:VEVENT", "UID:a"], ["6 ics_broken"]],
    ["no content line", entry("DTSTART:20270112T013000Z", "DURATION:PT1H", "this is nothing"), ["9 ics_broken"]],
    ["nothing in it", [], ["1 empty"]],
  ])("%s", (_, lines, expected) => {
    expect(faults(...lines)).toEqual(expected)
  })

  test("bombs end quickly: nesting, long lines, many rules that never match", () => {
    const nested = Array.from({ length: 5000 }, () => "BEGIN:VEVENT")
    expect(faults(...nested)).toEqual(["11 too_deep"])
    const long = ["DTSTART:20270112T013000Z", "DURATION:PT1H", `DESCRIPTION:${"x".repeat(70_000)}`]
    expect(faults(...entry(...long))).toEqual(["9 line_too_long"])
    const folds = `DESCRIPTION:x${"\r\n ".repeat(1)}${Array.from({ length: 900 }, () => "x".repeat(75)).join("\r\n ")}`
    expect(faults(...entry("DTSTART:20270112T013000Z", "DURATION:PT1H", folds))[0]).toMatch(/line_too_long$/)
    const many = (count: number, rule: string) =>
      Array.from({ length: count }, (_, n) =>
        entry(`UID:${n}`, "DTSTART:20270112T013000Z", "DURATION:PT1H", rule),
      ).flat()
    expect(faults(...many(501, "RRULE:FREQ=DAILY;COUNT=1"))).toEqual(["3504 too_many_rules"])
    const never = faults(...many(400, "RRULE:FREQ=YEARLY;BYMONTH=2;BYMONTHDAY=30;UNTIL=99991231"))
    expect(never).toHaveLength(400)
  })

  test("other encodings, other files", () => {
    const damaged = Uint8Array.from([...calendar(...entry()).subarray(0, 60), 0x81, 0x0a])
    expect(readProgramme(damaged, ASK).faults).toMatchObject([{ code: "not_utf8" }])
    const text = (content: string) => readProgramme(new TextEncoder().encode(content), ASK).faults
    expect(text("a,b,c\n1,2,3")).toMatchObject([{ line: 1, code: "unknown_format" }])
    expect(text("")).toMatchObject([{ code: "unknown_format" }])
    expect(text("BEGIN:VCARD\nEND:VCARD")).toMatchObject([{ line: 1, code: "not_a_calendar" }])
  })
})
