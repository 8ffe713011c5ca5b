import fc from "fast-check"
import ICAL from "ical.js"
import { expect, test } from "vitest"
import { dayAfter } from "@/lib/kernel/when/days"
import { writeInvitation } from "@/lib/platform/ics"
import { defineZone } from "@/lib/platform/ics-zone"
import { seriesEntry } from "@/lib/session/series/rules/calendar"
import { daysOfRule, usualSlot } from "@/lib/session/series/rules/dates"
import { expanded, hasLibical, readWithLibical } from "@/tests/support/calendar-readers"

const party = { name: "Ann", email: "ann@example.org" }
const HEAD = {
  uid: "a@huiwu",
  sequence: 0,
  stamp: 0,
  cancelled: false,
  alarmMinutes: 0,
  organizer: party,
  attendee: party,
}

/** A series of one hour at 09:00. `moves`: new wall times by the index of a date; null cancels it. */
function series(
  rule: string,
  first: string,
  last: string,
  moves: Record<number, string | null> = {},
  zone = "Europe/London",
) {
  const dates = daysOfRule(rule, first, last).flatMap((day, at) => {
    if (moves[at] === null) return []
    const { from, to } = usualSlot({ startsLocal: moves[at] ?? `${day}T09:00`, minutes: 60 }, zone)
    const entry = { start: from * 60_000, end: to * 60_000, title: "Board", place: "Elm", text: "" }
    return { startsLocal: `${day}T09:00`, minutes: 60, entry }
  })
  const { content } = writeInvitation({ ...HEAD, ...seriesEntry(dates, rule, defineZone(zone)), zone })
  const iso = (instant: number): string => new Date(instant).toISOString()
  return { content, wanted: dates.map(({ entry }) => `${iso(entry.start)}/${iso(entry.end)} Board @ Elm`).sort() }
}
const ruleIn = (content: string): string => /BEGIN:VEVENT.*?\nRRULE:(\S+)/s.exec(content)[1]

const ZONES = `Europe/London Europe/Dublin America/New_York America/Vancouver America/Santiago America/Godthab
  Australia/Sydney Australia/Lord_Howe Asia/Shanghai Asia/Kathmandu Asia/Calcutta Asia/Jerusalem Africa/Cairo
  Africa/Casablanca US/Eastern asia/shanghai UTC Etc/GMT-8`.split(/\s+/)
const IN_ZONE = new Map(
  ZONES.map((zone) => [zone, series("FREQ=WEEKLY;BYDAY=SU", "2027-01-03", "2029-12-31", {}, zone)]),
)

test.each(ZONES)(
  "a series of three years in %s has one STANDARD part, at most one DAYLIGHT part, and the times of Intl",
  (zone) => {
    const { content, wanted } = IN_ZONE.get(zone)
    const parts = ICAL.Component.fromString(content).getFirstSubcomponent("vtimezone").getAllSubcomponents()
    expect(["standard", "daylight,standard"]).toContain(
      parts
        .map(({ name }) => name)
        .sort()
        .join(),
    )
    for (const part of parts.length > 1 ? parts : [])
      expect(String(part.getFirstPropertyValue("rrule"))).toMatch(/^FREQ=YEARLY;BYMONTH=\d+;BYDAY=-?\d\w\w$/)
    expect(expanded(content)).toEqual(wanted)
  },
)

test.each(["Europe/London", "Europe/Dublin", "America/New_York", "Australia/Sydney", "Asia/Calcutta", "asia/shanghai"])(
  "the yearly rules of %s need no exception",
  (zone) => expect(IN_ZONE.get(zone).content).not.toContain("RECURRENCE-ID"),
)

test.each([
  ["Europe/London", "2027-07-01T08:00Z", "DTSTART;TZID=Europe/London:20270701T090000"],
  ["Asia/Calcutta", "2027-07-01T08:00Z", "DTSTART;TZID=Asia/Kolkata:20270701T133000"],
  // 01:30 comes twice that night.
  ["Europe/London", "2027-10-31T01:30Z", "DTSTART:20271031T013000Z"],
  // Summer time begins on the Friday before the last Sunday, which no simple yearly rule can say.
  ["Asia/Jerusalem", "2028-03-27T08:00Z", "DTSTART:20280327T080000Z"],
])("a single invitation in %s at %s has %s", (zone, time, line) => {
  const start = Date.parse(time)
  const { content } = writeInvitation({ ...HEAD, zone, start, end: start + 600_000, title: "A", place: "", text: "" })
  expect(content).toContain(line)
  expect(expanded(content)).toEqual([expect.stringContaining(new Date(start).toISOString())])
})

const RULES = [
  [
    "FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,SU",
    "2027-03-01",
    "2027-04-30",
    "FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,SU;COUNT=9;WKST=MO",
  ],
  ["FREQ=MONTHLY;BYDAY=4TH", "2027-02-25", "2027-06-30", "FREQ=MONTHLY;BYDAY=4TH;COUNT=5"],
  ["FREQ=MONTHLY;BYDAY=-1TH", "2027-02-25", "2027-06-30", "FREQ=MONTHLY;BYDAY=-1TH;COUNT=5"],
  // Exchange knows only one week of the month.
  ["FREQ=MONTHLY;BYDAY=1MO,3MO", "2027-03-01", "2027-04-30", "FREQ=WEEKLY;BYDAY=MO;COUNT=8;WKST=MO"],
  // Exchange would add the last day of each short month.
  ["FREQ=MONTHLY;BYMONTHDAY=31", "2027-01-31", "2027-07-31", "FREQ=MONTHLY;BYMONTHDAY=-1;COUNT=7"],
  ["FREQ=MONTHLY;BYMONTHDAY=30", "2027-01-30", "2027-04-30", "FREQ=MONTHLY;BYMONTHDAY=-1;COUNT=4"],
  ["FREQ=MONTHLY;BYMONTHDAY=29", "2027-01-29", "2027-04-30", "FREQ=MONTHLY;BYMONTHDAY=-1;COUNT=4"],
  ["FREQ=MONTHLY;BYMONTHDAY=30", "2027-03-30", "2027-06-30", "FREQ=MONTHLY;BYMONTHDAY=30;COUNT=4"],
  ["FREQ=MONTHLY;BYMONTHDAY=28", "2027-01-28", "2027-04-30", "FREQ=MONTHLY;BYMONTHDAY=28;COUNT=4"],
] as const

test.each(RULES)("%s from %s to %s is sent as %s", (rule, first, last, sent) => {
  const { content, wanted } = series(rule, first, last)
  expect(ruleIn(content)).toBe(sent)
  expect(expanded(content)).toEqual(wanted)
})

test("a date that is moved within its week stays an exception of its own day", () => {
  const { content } = series("FREQ=WEEKLY;BYDAY=MO", "2027-03-01", "2027-03-22", { 1: "2027-03-13T11:00" })
  expect(content.match(/RECURRENCE-ID.*/g)).toEqual(["RECURRENCE-ID;TZID=Europe/London:20270308T090000"])
  expect(ruleIn(content)).toBe("FREQ=WEEKLY;BYDAY=MO;COUNT=4;WKST=MO")
})

/** Series in which some dates are cancelled, or moved by up to 40 days. */
const SHUFFLED = fc
  .sample(
    fc.tuple(
      fc.constantFrom(...RULES, ["FREQ=WEEKLY;BYDAY=MO", "2027-03-01", "2027-04-30"]),
      fc.array(fc.tuple(fc.nat(5), fc.option(fc.integer({ min: -40, max: 40 })), fc.constantFrom("07:00", "14:00")), {
        maxLength: 2,
      }),
    ),
    { seed: 1, numRuns: 120 },
  )
  .map(([[rule, first, last], changes]) => {
    const days = daysOfRule(rule, first, last)
    const moves = changes.map(([at, by, time]) => [
      at,
      by === null ? null : `${dayAfter(days[at] ?? first, by)}T${time}`,
    ])
    return series(rule, first, last, Object.fromEntries(moves))
  })

test("no exception crosses its neighbour, or reaches another day of the rule unless two dates share a day", () => {
  let exceptions = 0
  for (const { content, wanted } of SHUFFLED) {
    expect(expanded(content)).toEqual(wanted)
    const event = new ICAL.Event(ICAL.Component.fromString(content).getFirstSubcomponent("vevent"))
    const starts = []
    for (let days = event.iterator(), next = days.next(); next; next = days.next())
      starts.push(event.getOccurrenceDetails(next).startDate.toUnixTime())
    expect(starts).toEqual(starts.toSorted((a, b) => a - b))
    if (wanted.length === 1 || new Set(wanted.map((line) => line.slice(0, 10))).size < wanted.length) continue
    const slots = daysOfRule(
      ruleIn(content).replace(/;COUNT=\d+/, ""),
      String(event.startDate).slice(0, 10),
      "2027-12-31",
    ).slice(0, Number(/COUNT=(\d+)/.exec(content)[1]))
    for (const { recurrenceId, startDate } of Object.values(event.exceptions)) {
      const at = slots.indexOf(String(recurrenceId).slice(0, 10))
      const day = String(startDate).slice(0, 10)
      expect([at >= 0, day > (slots[at - 1] ?? ""), day < (slots[at + 1] ?? "9999")]).toEqual([true, true, true])
      exceptions += 1
    }
  }
  expect(exceptions).toBeGreaterThan(60)
})

test.runIf(hasLibical())("libical reads the same dates in all of these series [needs libical]", () => {
  const all = [...IN_ZONE.values(), ...RULES.map(([rule, first, last]) => series(rule, first, last)), ...SHUFFLED]
  expect(readWithLibical(all.map(({ content }) => content))).toEqual(
    all.map(({ wanted }) => ({ errors: [], dates: wanted })),
  )
})
