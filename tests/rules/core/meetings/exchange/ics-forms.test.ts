import { describe, expect, test } from "vitest"
import { readProgramme } from "@/lib/core/meetings/rules/exchange/read-programme"
import { calendar, entry } from "@/tests/support/calendar"

const ASK = { zone: "Asia/Shanghai", window: null }
const readBytes = (bytes: Uint8Array) => readProgramme(bytes, ASK)
const read = (...lines: string[]) => readBytes(calendar(...lines))
/** Beijing time: "0310 0900 title @room". */
const local = (minutes: number): string =>
  new Date((minutes + 480) * 60_000).toISOString().slice(5, 16).replace(/[-:]/g, "").replace("T", " ")
const readings = (...lines: string[]): string[] =>
  read(...lines)
    .programme.meetings.map(({ from, title, room }) => `${local(from)} ${title}${room && `@${room}`}`)
    .sort()
const notes = (...lines: string[]): string[] =>
  read(...lines).programme.notes.map(({ code, line }) => `${line} ${code}`)
const left = (...lines: string[]): string[] => read(...lines).programme.left.map(({ code, line }) => `${line} ${code}`)

const at = (from: string, to: string, zone = ";TZID=Asia/Shanghai") => [`DTSTART${zone}:${from}`, `DTEND${zone}:${to}`]
const MONDAY = at("20260302T090000", "20260302T100000")
const GOOD = entry("UID:good", "SUMMARY:好", ...at("20260311T160000", "20260311T170000"))

describe("zones by whatever name", () => {
  test.each<[string, string]>([
    ["TZID=China Standard Time", "0310 0900"],
    ['TZID="China Standard Time"', "0310 0900"],
    ["TZID=Tokyo Standard Time", "0310 0800"],
    ["TZID=America\\/New_York", "0310 2100"],
    ["TZID=America/New York", "0310 2100"],
    ["TZID=Asia%2FShanghai", "0310 0900"],
    ["TZID=Asia/Beijing", "0310 0900"],
    ["TZID=中国标准时间", "0310 0900"],
    ["TZID=GMT+0800", "0310 0900"],
    ["TZID=UTC+9", "0310 0800"],
    ['TZID="(UTC+08:00) Beijing, Chongqing, Hong Kong, Urumqi"', "0310 0900"],
    ['TZID="(UTC+01:00) Amsterdam, Berlin, Bern, Rome, Stockholm, Vienna"', "0310 1600"],
    ["TZID=CST", "0310 0900"],
    ["TZID=", "0310 0900"],
  ])("%s", (zone, expected) => {
    expect(readings(...entry(`DTSTART;${zone}:20260310T090000`, "DURATION:PT1H"))).toEqual([`${expected} 例会`])
  })

  test("an abbreviation that the file defines is what the file says", () => {
    const own = ["BEGIN:VTIMEZONE", "TZID:CST", "BEGIN:STANDARD", "DTSTART:19700101T000000", "TZOFFSETFROM:-0600"]
    const lines = [...own, "TZOFFSETTO:-0600", "END:STANDARD", "END:VTIMEZONE"]
    expect(readings(...lines, ...entry("DTSTART;TZID=CST:20260310T090000", "DURATION:PT1H"))).toEqual([
      "0310 2300 例会",
    ])
  })

  test("cities decide about summer time", () => {
    const zone = 'TZID="(UTC+01:00) Amsterdam, Berlin"'
    expect(readings(...entry(`DTSTART;${zone}:20260710T090000`, "DURATION:PT1H"))).toEqual(["0710 1500 例会"])
  })

  test("an end without a zone has that of its start; so has a calendar whose zone is named as Windows does", () => {
    expect(readings(...entry("DTSTART;TZID=Europe/Berlin:20260310T090000", "DTEND:20260310T100000"))).toEqual([
      "0310 1600 例会",
    ])
    const whole = read("X-WR-TIMEZONE:W. Europe Standard Time", ...entry("DTSTART:20260310T090000", "DURATION:PT1H"))
    expect([whole.programme.zone, whole.programme.notes]).toEqual(["Europe/Berlin", []])
  })
})

describe("times in the forms programs write", () => {
  test.each<[string, string]>([
    ["2026-03-10T09:00:00", "0310 0900"],
    ["2026-03-10T09:00:00+08:00", "0310 0900"],
    ["2026-03-10T01:00:00.000Z", "0310 0900"],
    ["20260310T0900", "0310 0900"],
    ["20260309T240000", "0310 0000"],
  ])("%s", (start, expected) => {
    expect(readings(...entry(`DTSTART:${start}`, "DURATION:PT1H"))).toEqual([`${expected} 例会`])
  })
  test.each(["20260310T2430", "20260310T250000", "2026-3-10 9:00", "明天上午"])("%s is refused by name", (start) => {
    expect(left(...entry(`DTSTART:${start}`, "DURATION:PT1H"), ...GOOD)).toEqual(["7 time_unreadable"])
  })
})

describe("recurring meetings", () => {
  const series = (...more: string[]) => entry("UID:m", ...MONDAY, ...more)
  const change = (...more: string[]) =>
    entry("UID:m", "SUMMARY:改", ...at("20260310T150000", "20260310T160000"), ...more)
  const first = "0302 0900 例会"
  const second = "0309 0900 例会"
  const third = "0316 0900 例会"
  const WEEKLY = "RRULE:FREQ=WEEKLY;COUNT=3"

  test.each<[string, string[], string[]]>([
    ["an exception without a zone", [WEEKLY, "EXDATE:20260309T090000"], [first, third]],
    ["an exception as a day", [WEEKLY, "EXDATE;VALUE=DATE:20260309"], [first, third]],
    ["an exception at midnight", [WEEKLY, "EXDATE;TZID=Asia/Shanghai:20260309T000000"], [first, third]],
    ["an exception in UTC", [WEEKLY, "EXDATE:20260309T010000Z"], [first, third]],
    ["several exceptions in one line", [WEEKLY, "EXDATE:20260309T090000,20260316T090000"], [first]],
    ["an additional day", [WEEKLY, "RDATE;VALUE=DATE:20260304"], [first, "0304 0900 例会", second, third]],
    ["an additional time without a zone", [WEEKLY, "RDATE:20260304T140000"], [first, "0304 1400 例会", second, third]],
    ["two rules", [WEEKLY, "RRULE:FREQ=WEEKLY;BYDAY=WE;COUNT=1"], [first, "0304 0900 例会", second, third]],
    ["an excluding rule", [WEEKLY, "EXRULE:FREQ=WEEKLY;INTERVAL=2"], [second]],
    ["a rule with spaces and an empty part", ["RRULE:FREQ=WEEKLY; COUNT=2;"], [first, second]],
    ["a rule that names the usual calendar", ["RRULE:RSCALE=GREGORIAN;FREQ=WEEKLY;COUNT=2"], [first, second]],
  ])("%s", (_, more, expected) => {
    expect(readings(...series(...more))).toEqual(expected)
  })

  test.each<[string, string[], string[]]>([
    ["one moved, known by its day", ["RECURRENCE-ID;VALUE=DATE:20260309"], [first, "0310 1500 改", third]],
    ["one moved, without a zone", ["RECURRENCE-ID:20260309T090000"], [first, "0310 1500 改", third]],
    ["one moved, in UTC", ["RECURRENCE-ID:20260309T010000Z"], [first, "0310 1500 改", third]],
    [
      "this and all following",
      ["RECURRENCE-ID;RANGE=THISANDFUTURE:20260309T090000"],
      [first, "0310 1500 改", "0317 1500 改"],
    ],
  ])("%s", (_, more, expected) => {
    expect(readings(...series(WEEKLY), ...change(...more))).toEqual(expected)
    expect(readings(...change(...more), ...series(WEEKLY))).toEqual(expected)
  })

  test("a single change after a change of all following goes first", () => {
    const own = entry(
      "UID:m",
      "SUMMARY:末",
      ...at("20260318T100000", "20260318T110000"),
      "RECURRENCE-ID:20260316T090000",
    )
    const all = change("RECURRENCE-ID;RANGE=THISANDFUTURE:20260309T090000")
    expect(readings(...series(WEEKLY), ...all, ...own)).toEqual([first, "0310 1500 改", "0318 1000 末"])
  })

  test("changes without their series are single meetings, and what follows is said to be missing", () => {
    const alone = change("RECURRENCE-ID;RANGE=THISANDFUTURE:20260309T090000")
    expect([readings(...alone), notes(...alone)]).toEqual([["0310 1500 改"], ["4 following_alone"]])
  })

  test("a single meeting replaced by its own change is not there twice", () => {
    expect(readings(...series(), ...change("RECURRENCE-ID:20260302T090000"))).toEqual(["0310 1500 改"])
  })

  test("an exception at another time than the meeting of that day leaves it, and is told", () => {
    const odd = series(WEEKLY, "EXDATE:20260309T100000")
    expect([readings(...odd), notes(...odd)]).toEqual([
      [first, second, third],
      ["10 exception_unmatched", "4 series"],
    ])
  })

  test.each<[string, string[]]>([
    ["free time", ["TRANSP:TRANSPARENT"]],
    ["a whole day", []],
    ["a cancellation", ["STATUS:CANCELLED"]],
  ])("an occurrence that became %s is not held at its old time", (what, more) => {
    const when = what === "a whole day" ? ["DTSTART;VALUE=DATE:20260309"] : at("20260309T090000", "20260309T100000")
    const { programme } = read(
      ...series(WEEKLY),
      ...entry("UID:m", "SUMMARY:改", "RECURRENCE-ID:20260309T090000", ...when, ...more),
    )
    expect(programme.meetings.filter(({ cancelled }) => !cancelled).map(({ from }) => local(from))).toEqual([
      "0302 0900",
      "0316 0900",
    ])
  })

  test("a rule that ends before it starts has no meeting, and the file goes on", () => {
    const over = entry("UID:o", ...MONDAY, "RRULE:FREQ=WEEKLY;UNTIL=20260301T155959Z")
    expect([readings(...over, ...GOOD), notes(...over, ...GOOD)]).toEqual([["0311 1600 好"], ["4 series_over"]])
  })

  test.each(["RRULE:FREQ=WEEKLY", "RRULE:FREQ=WEEKLY;COUNT=900", "RRULE:FREQ=WEEKLY;UNTIL=99991231T000000Z"])(
    "%s from 2015 meets the meetings of 2026, and is read where they are",
    (rule) => {
      const old = entry("UID:o", "SUMMARY:老", ...at("20150105T090000", "20150105T100000"), rule)
      const all = readings(...old, ...GOOD)
      expect(all).toContain("0316 0900 老")
      expect(all.length).toBeLessThan(60)
    },
  )

  test.each<[string, string[]]>([
    ["FREQ=DAILY;COUNT=10000", ["0309", "0310", "0311"]],
    ["FREQ=DAILY;INTERVAL=2;COUNT=3000", ["0310"]],
    ["FREQ=DAILY;COUNT=500", []],
    ["FREQ=WEEKLY;BYDAY=MO,WE;COUNT=2000", ["0309", "0311"]],
    ["FREQ=WEEKLY;BYDAY=MO,WE;COUNT=600", []],
    ["FREQ=WEEKLY;COUNT=584", ["0309"]],
    ["FREQ=WEEKLY;COUNT=583", []],
    ["FREQ=MONTHLY;BYDAY=2MO;COUNT=900", ["0309"]],
  ])("%s from 2015, in three days of 2026", (rule, expected) => {
    const window = { from: Date.UTC(2026, 2, 8, 16) / 60_000, to: Date.UTC(2026, 2, 11, 15) / 60_000 }
    const old = calendar(...entry(...at("20150105T090000", "20150105T100000"), `RRULE:${rule}`))
    const { programme } = readProgramme(old, { ...ASK, window })
    expect(programme.meetings.map(({ from }) => local(from).slice(0, 4))).toEqual(expected)
  })

  test("two endless ones alone meet, whenever each began", () => {
    const [old, young] = ["2015", "2026"].map((year) =>
      entry(`UID:${year}`, `SUMMARY:${year}`, ...at(`${year}0105T090000`, `${year}0105T100000`), "RRULE:FREQ=WEEKLY"),
    ) as [string[], string[]]
    const all = readings(...old, ...young)
    expect(all).toEqual(expect.arrayContaining(["0112 0900 2015", "0112 0900 2026"]))
  })

  test("one rule that cannot be read leaves its entry out, not the file", () => {
    const odd = series("RRULE:FREQ=HOURLY")
    expect([readings(...odd, ...GOOD), left(...odd, ...GOOD)]).toEqual([["0311 1600 好"], ["9 rule_too_frequent"]])
  })
})

describe("copies", () => {
  const copy = (title: string, hour: string, ...more: string[]) =>
    entry("UID:d", `SUMMARY:${title}`, ...at(`20260310T${hour}0000`, `20260310T${hour}3000`), ...more)

  test.each<[string, string[], string[]]>([
    ["the higher SEQUENCE", [...copy("新", "14", "SEQUENCE:2"), ...copy("旧", "09", "SEQUENCE:0")], ["0310 1400 新"]],
    [
      "the later change",
      [...copy("旧", "09", "DTSTAMP:20260101T000000Z"), ...copy("新", "14", "DTSTAMP:20260102T000000Z")],
      ["0310 1400 新"],
    ],
    ["the same twice", [...copy("例会", "09"), ...copy("例会", "09")], ["0310 0900 例会"]],
    ["different meetings under one id", [...copy("甲", "09"), ...copy("乙", "14")], ["0310 0900 甲", "0310 1400 乙"]],
    [
      "without ids",
      [...copy("甲", "09"), ...copy("乙", "14")].filter((line) => !line.startsWith("UID")),
      ["0310 0900 甲", "0310 1400 乙"],
    ],
  ])("%s", (_, lines, expected) => {
    expect(readings(...lines)).toEqual(expected)
  })

  test("a newer cancellation cancels", () => {
    const { programme } = read(...copy("会", "09"), ...copy("会", "09", "SEQUENCE:1", "STATUS:CANCELLED"))
    expect(programme.meetings.map(({ cancelled }) => cancelled)).toEqual([true])
  })
})

test.each([
  ["已取消: 例会", true],
  ["【已取消】例会", true],
  ["Canceled: Weekly", true],
  ["取消行政许可座谈会", false],
])("%s is cancelled: %s", (title, expected) => {
  expect(read(...entry(`SUMMARY:${title}`, ...MONDAY)).programme.meetings.map(({ cancelled }) => cancelled)).toEqual([
    expected,
  ])
})

describe("people and places", () => {
  const people = (...lines: string[]) =>
    read(...entry(...MONDAY, ...lines)).programme.meetings[0]?.people?.map(({ name }) => name)

  test.each<[string, string[], string[]]>([
    ["the organiser takes part", ["ORGANIZER;CN=李四:mailto:li@x", "ATTENDEE;CN=王伟:mailto:w@x"], ["王伟", "李四"]],
    ["once", ["ORGANIZER;CN=李四:mailto:li@x", "ATTENDEE;CN=李四:mailto:LI@x"], ["李四"]],
    ["unless declined", ["ORGANIZER;CN=李四:mailto:li@x", "ATTENDEE;PARTSTAT=DECLINED:mailto:li@x"], []],
    ["people without an address", ["ATTENDEE;CN=甲:invalid:nomail", "ATTENDEE;CN=乙:invalid:nomail"], ["甲", "乙"]],
    [
      "who sent somebody else stays away",
      ["ATTENDEE;CN=甲;PARTSTAT=DELEGATED:mailto:a@x", "ATTENDEE;CN=乙:mailto:b@x"],
      ["乙"],
    ],
    [
      "a calendar is nobody",
      ["ORGANIZER;CN=部门:mailto:x@group.calendar.google.com", "ATTENDEE;CN=甲:mailto:a@x"],
      ["甲"],
    ],
  ])("%s", (_, lines, expected) => {
    expect(people(...lines)).toEqual(expected)
  })

  test.each<[string, string[], string[]]>([
    ["two rooms", ["LOCATION:第一会议室; 第二会议室"], ["第一会议室", "第二会议室"]],
    ["escaped", ["LOCATION:第一会议室\\; 第二会议室"], ["第一会议室", "第二会议室"]],
    ["online", ["LOCATION:腾讯会议"], [""]],
    [
      "online, with a room booked",
      ["LOCATION:Microsoft Teams 会议", "ATTENDEE;CUTYPE=ROOM;CN=三楼:mailto:r@x"],
      ["三楼"],
    ],
    [
      "two rooms booked",
      ["ATTENDEE;CUTYPE=ROOM;CN=甲:mailto:a@x", "ATTENDEE;CUTYPE=ROOM;CN=乙:mailto:b@x"],
      ["甲", "乙"],
    ],
    ["a room that declined", ["ATTENDEE;CUTYPE=ROOM;PARTSTAT=DECLINED;CN=甲:mailto:a@x"], [""]],
    [
      "a projector beside a room",
      ["ATTENDEE;CUTYPE=RESOURCE;CN=投影仪:mailto:p@x", "ATTENDEE;CUTYPE=ROOM;CN=甲:mailto:a@x"],
      ["甲"],
    ],
  ])("%s", (_, lines, expected) => {
    expect(
      read(...entry(...MONDAY, ...lines)).programme.meetings.flatMap(({ room, otherRooms }) => [room, ...otherRooms]),
    ).toEqual(expected)
  })

  test("an address below a room does not make it another room, unless there are two", () => {
    const rooms = (...places: string[]) =>
      read(...places.flatMap((place, id) => entry(`UID:${id}`, ...MONDAY, `LOCATION:${place}`))).programme.meetings.map(
        ({ room }) => room,
      )
    expect(rooms("第一会议室\\n人民路1号", "第一会议室")).toEqual(["第一会议室", "第一会议室"])
    expect(rooms("第一会议室\\n人民路1号", "第一会议室\\n中山路2号")).toEqual([
      "第一会议室 人民路1号",
      "第一会议室 中山路2号",
    ])
  })

  test("a known room is not taken apart", () => {
    const bytes = calendar(...entry(...MONDAY, "LOCATION:第一、二会议室"))
    const isRoom = (name: string): boolean => name === "第一、二会议室"
    expect(readProgramme(bytes, { ...ASK, isRoom }).programme.meetings.map(({ room }) => room)).toEqual([
      "第一、二会议室",
    ])
  })

  test("free time is no meeting; an untitled one takes its room", () => {
    const free = entry("UID:f", ...MONDAY, "TRANSP:TRANSPARENT")
    const busy = entry("UID:b", "SUMMARY:", ...MONDAY, "LOCATION:三楼")
    expect([readings(...free, ...busy), notes(...free, ...busy)]).toEqual([
      ["0302 0900 三楼@三楼"],
      ["4 free_left_out"],
    ])
  })

  test("whole days take a room from midnight to midnight, day by day", () => {
    const days = entry("SUMMARY:布展", "DTSTART;VALUE=DATE:20260310", "DTEND;VALUE=DATE:20260312", "LOCATION:展厅")
    const { programme } = read(...days)
    expect(programme.meetings.map(({ from, to }) => `${local(from)} ${to - from}`)).toEqual([
      "0310 0000 1440",
      "0311 0000 1440",
    ])
    expect(notes(...days)).toEqual(["4 all_day_read", "4 series"])
    const one = entry("DTSTART;VALUE=DATE:20260310", "DTEND;VALUE=DATE:20260310", "LOCATION:展厅")
    expect(readings(...one)).toEqual(["0310 0000 例会@展厅"])
  })
})

describe("files", () => {
  const text = new TextDecoder().decode(calendar(...GOOD))
  const utf16 = (mark: string): Uint8Array =>
    Uint8Array.from([...mark, ...text].flatMap((sign) => [sign.charCodeAt(0) & 255, sign.charCodeAt(0) >> 8]))

  test("UTF-16, with and without its mark", () => {
    for (const bytes of [utf16("\ufeff"), utf16("")])
      expect(readBytes(bytes).programme.meetings.map(({ title }) => title)).toEqual(["好"])
  })

  test("GBK, folded in the middle of a character, and said", () => {
    // 会议 in GBK, with a fold between the halves of 会.
    const fold = Uint8Array.from([0xbb, 13, 10, 32, 0xe1, 0xd2, 0xe9])
    const [before = "", after = ""] = text.split("好")
    const encode = (part: string): Uint8Array => new TextEncoder().encode(part)
    const { programme } = readBytes(Uint8Array.from([...encode(before), ...fold, ...encode(after)]))
    expect(programme.meetings.map(({ title }) => title)).toEqual(["会议"])
    expect(programme.notes).toEqual([{ code: "encoding_assumed", line: 1, encoding: "GBK" }])
  })

  test("lines that end with CR alone; texts with line breaks of their own", () => {
    expect(readBytes(new TextEncoder().encode(text.replace(/\r\n/g, "\r"))).programme.meetings).toHaveLength(1)
    const lines = entry(...MONDAY, "DESCRIPTION:一", "二，没有缩进", "联系电话：123", "LOCATION:三楼")
    expect(left(...lines)).toEqual([])
    expect(read(...lines).programme.meetings).toMatchObject([
      { description: "一\n二，没有缩进\n联系电话：123", room: "三楼" },
    ])
  })

  test("texts of old phones", () => {
    const lines = ["SUMMARY;ENCODING=QUOTED-PRINTABLE;CHARSET=UTF-8:=E4=BC=9A=", "=E8=AE=AE"]
    expect(readings(...entry(...lines, ...MONDAY))).toEqual(["0302 0900 会议"])
  })

  test("a file that is cut off: everything before the cut", () => {
    const cut = text.replace(/END:VCALENDAR\s*$/, "BEGIN:VEVENT\r\nUID:x\r\nSUMMARY:半\r\nDTSTART:2026")
    const { programme, faults } = readBytes(new TextEncoder().encode(cut))
    expect([faults, programme.meetings.map(({ title }) => title), programme.left.length]).toEqual([[], ["好"], 1])
  })

  test("an entry without its end does not swallow the next one; a large attachment does not matter", () => {
    const open = entry("UID:x", "SUMMARY:半", ...MONDAY).slice(0, -1)
    expect([readings(...open, ...GOOD), left(...open, ...GOOD).length]).toEqual([["0311 1600 好"], 1])
    const heavy = entry(...MONDAY, `ATTACH;ENCODING=BASE64;VALUE=BINARY:${"A".repeat(80_000)}`)
    expect([readings(...heavy), left(...heavy)]).toEqual([["0302 0900 例会"], []])
  })
})
