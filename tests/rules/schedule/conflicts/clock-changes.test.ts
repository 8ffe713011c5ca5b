import { describe, expect, onTestFinished, test, vi } from "vitest"
import { freeHour } from "@/components/schedule/board/board-geometry"
import { fieldsOf } from "@/components/schedule/board/form/fields"
import { hoursOf } from "@/components/schedule/board/week-geometry"
import { gapsOf } from "@/components/schedule/bookings/stretch"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { leadDeadline } from "@/lib/core/events/rules/lead-time"
import { quietMinutesLeft } from "@/lib/core/events/rules/quiet"
import { slotOf } from "@/lib/core/meetings/rules/meeting-time"
import { provisionalYears, workingDay } from "@/lib/core/office/rules/working-day"
import { movedEndDay, resolveLocalTime } from "@/lib/kernel/clock-change"
import { clockText } from "@/lib/kernel/day-minutes"
import { whole } from "@/lib/kernel/dice"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { daysLater } from "@/lib/kernel/zoned"
import { seriesTimes } from "@/lib/schedule/bookings/rules/series-input"
import { spokenSlot } from "@/lib/schedule/bookings/rules/slot"
import { atClock, clockOn } from "@/lib/schedule/conflicts/rules/clock-days"
import { dayOff } from "@/lib/schedule/conflicts/rules/day-off"
import { conflictSettings } from "@/lib/schedule/conflicts/rules/settings"
import { LONDON, pretendProfile } from "@/tests/support/office-profile"
import { room } from "./plans"

describe.each([
  ["Europe/London", "2027-03-28", 23],
  ["Europe/London", "2027-10-31", 25],
  ["America/New_York", "2027-03-14", 23],
  ["America/New_York", "2027-11-07", 25],
  ["Australia/Sydney", "2027-10-03", 23],
  ["Australia/Sydney", "2027-04-04", 25],
  ["America/Santiago", "2027-09-05", 23],
])("%s on %s, a day of %i hours", (zone, iso, length) => {
  const format = new Intl.DateTimeFormat("sv-SE", { timeZone: zone, dateStyle: "short", timeStyle: "short" })
  const shown = (minutes: number) => format.format(minutes * 60_000)
  const event = { startsOn: iso, endsOn: iso, zone }
  const [day] = eventDays(event)

  test("an event has each of its days, also on a server in that zone", () => {
    vi.stubEnv("TZ", zone)
    onTestFinished(() => void vi.unstubAllEnvs())
    const days = eventDays({ startsOn: dayAfter(iso, -1), endsOn: dayAfter(iso, 1), zone })
    expect(days.map(({ from, to }) => (to - from) / 60)).toEqual([24, length, 24])
  })

  test("exactly the skipped and the repeated times are refused", () => {
    const real = Array.from({ length: length * 4 }, (_, nth) => shown(day.from + nth * 15))
    for (let clock = 0; clock < 1440; clock += 15) {
      const count = real.filter((stamp) => stamp === `${iso} ${clockText(clock)}`).length
      expect(resolveLocalTime(iso, clockText(clock), zone).refusal?.code).toBe(
        ["no_such_time", undefined, "time_repeated"][count],
      )
    }
  })

  test("any span of the night survives its form", () => {
    const dice = { state: 1 }
    for (let round = 0; round < 200; round += 1) {
      const from = day.from - 60 + whole(dice, 300)
      const span = { from, to: from + 1 + whole(dice, 120) }
      const fields = fieldsOf(null, { ...span, roomId: null }, iso, zone)
      expect([slotOf(fields, zone).value, spokenSlot(fields, zone).value]).toEqual([span, span])
    }
  })

  test("board positions, copies, lead times and series keep the time of day", () => {
    const dice = { state: 2 }
    for (let round = 0; round < 20; round += 1) {
      const clock = 180 + whole(dice, 1140)
      const days = 1 + whole(dice, 5)
      const time = clockText(clock)
      const from = atClock(day.from, clock, zone)
      expect([shown(from), clockOn(day.from, from, zone)]).toEqual([`${iso} ${time}`, clock])
      const meetings = [{ id: "m", from, to: from + 60, cancelled: false }]
      expect(hoursOf(meetings, [day], zone).to).toBe(Math.max(18, Math.ceil(clock / 60) + 1) * 60)
      const due = leadDeadline(
        { meetingId: "m", stage: "before", leadDays: null, leadMinutes: days * 1440 },
        { event, ownDays: {}, meetings },
      )
      const first = dayAfter(iso, -days)
      expect(shown(toMinutes(due))).toBe(`${first} ${time}`)
      expect(toMinutes(daysLater(due, days, zone))).toBe(from)
      const input = { day: first, from: time, to: clockText(clock + 60), endDay: "", rule: "FREQ=DAILY;COUNT=7" }
      const { occurrences } = seriesTimes(input, { zone, bookAhead: 30 }, day.from).value
      expect(occurrences.map((each) => shown(each.from).slice(11))).toEqual(Array(7).fill(time))
    }
  })

  test("opening hours, the default start and quiet hours follow the clock", () => {
    const [gap] = gapsOf(room("a", { opensAt: 480, closesAt: 1080 }), [], day.from, day, 0, zone)
    const eve = day.from - 30
    const wakes = eve + quietMinutesLeft({ quietFrom: 22, quietTo: 7 }, zone, fromMinutes(eve))
    const times = [wakes, gap.from, freeHour([], day.from, zone).from, gap.to]
    expect(times.map((minutes) => shown(minutes).slice(11))).toEqual(["07:00", "08:00", "09:00", "18:00"])
  })
})

test("Chinese holidays, make-up days and provisional years apply only in China", () => {
  const facts = () => [
    workingDay("2027-04-05").works,
    workingDay("2025-09-28").works,
    provisionalYears("2040-01-01", "2040-02-01"),
    workingDay("2027-03-29", { "2027-03-29": false }).works,
  ]
  expect(facts()).toEqual([false, true, [2040], false])
  pretendProfile(LONDON)
  expect(facts()).toEqual([true, false, [], false])
})

test.each([
  ["ordinary", "2027-03-27", null, undefined],
  ["ordinary", "2027-04-03", null, "weekend"],
  ["ordinary", "2027-03-27", room("a", { openDays: "WORKDAYS" }), "closed"],
  ["congress", "2027-03-27", null, "weekend"],
])("days off of a weekend event of the type %s, on %s (%#)", (type, iso, place, reason) => {
  const event = { settings: initialSettings(type), startsOn: "2027-03-27", endsOn: "2027-03-28" }
  const plan = { zone: "UTC", settings: conflictSettings(event, { severities: {}, ownDays: {} }) }
  const from = toMinutes(new Date(`${iso}T10:00Z`))
  expect(dayOff(from, from + 60, place, plan)?.reason).toBe(reason)
})

test.each([
  [2, "2027-03-01", "09:00", "11:00", "2027-03-01"],
  [2, "2027-03-01", "23:00", "01:00", "2027-03-02"],
  [24, "2027-03-01", "09:00", "10:00", "2027-03-02"],
  [27, "2027-03-01", "09:00", "12:00", "2027-03-02"],
  [27, "2027-03-01", "22:00", "01:00", "2027-03-03"],
  [39, "2027-10-30", "09:00", "00:00", "2027-11-01"],
  [27, "", "09:00", "12:00", ""],
])("a meeting of %i hours moved to %s, %s to %s, ends on %s", (hours, day, from, to, expected) => {
  const start = Date.parse("2027-01-11T09:00Z") / 60_000
  expect(movedEndDay({ day, from, to }, { from: start, to: start + hours * 60 }, "Europe/London")).toBe(expected)
})
