import { provisionalYears, workingDay } from "@/lib/core/office/rules/working-day"
import type { OwnDays } from "@/lib/core/office/schema"
import { DAY } from "@/lib/kernel/day-minutes"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Interval } from "@/lib/kernel/interval"
import { fromMinutes, interval, overlaps, toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayLabel, dayOf, daysLater, instantOf, minuteOfDay, spanLabel, type Zone } from "@/lib/kernel/zoned"
import type { DutyRole, DutySlot, RosterWish, Shift } from "../schema"
import { DUTY_ROLES } from "../schema"
import { dutyGaps } from "./gaps"
export type DutyCalendar = { readonly zone: Zone; readonly ownDays: OwnDays }

/** A shift that holds 02:00 is a night (minutes after midnight). */
const DEEP_NIGHT = 120
const MOST_DAYS = 366
const MOST_CHANGES = 4

/** Says what kind of time this is. A Saturday that is worked for a holiday (调休) is a workday. */
export function slotOf({ from, to }: Interval, { zone, ownDays }: DutyCalendar): DutySlot {
  const date = dayOf(fromMinutes(from), zone)
  const { works, reason } = workingDay(date, ownDays)
  const untilNight = (DEEP_NIGHT - minuteOfDay(fromMinutes(from), zone) + DAY) % DAY
  return {
    from,
    to,
    day: works ? "workday" : reason === "weekend" ? "weekend" : "holiday",
    night: from + untilNight < to,
    provisional: provisionalYears(date, date, ownDays).length > 0,
  }
}

/** The shifts of a role for some days, each ending where the next begins. Refusals: duty_days_wrong, duty_times_wrong. */
export function spansFor(wish: RosterWish, role: DutyRole, zone: Zone): Outcome<Interval[]> {
  const days = (Date.parse(wish.to) - Date.parse(wish.from)) / 86_400_000 + 1
  if (!(days >= 1 && days <= MOST_DAYS)) return refuse({ code: "duty_days_wrong", most: MOST_DAYS })
  const written = wish[role]
    .normalize("NFKC")
    .split(/[\s,;、]/)
    .filter(Boolean)
  const times = [...new Set(written.map((time) => time.padStart(5, "0").replace("24:00", "00:00")))].sort()
  if (
    times.length === 0 ||
    times.length > MOST_CHANGES ||
    times.some((time) => !/^([01]\d|2[0-3]):[0-5]\d$/.test(time))
  )
    return refuse({ code: "duty_times_wrong", most: MOST_CHANGES })
  const changes = Array.from({ length: days + 1 }, (_, day) =>
    times.flatMap((time) => instantOf(dayAfter(wish.from, day), time, zone) ?? []),
  )
    .flat()
    .map(toMinutes)
  return accept(
    changes.slice(0, days * times.length).flatMap((from, at) => interval(from, changes[at + 1] ?? from) ?? []),
  )
}

/** A shift that nobody has yet. */
export const blankShift = (id: string, role: DutyRole, slot: DutySlot): Shift => ({
  ...slot,
  id,
  role,
  holderId: null,
  plannedAs: slot.day,
  swapWithId: null,
  swapped: false,
  takenAt: null,
  incidentIds: [],
  note: "",
  revision: 0,
})

/** "1月12日 周二 20:00–1月13日 08:00". */
export const shiftTime = ({ from, to }: Interval, zone: Zone, locale: Locale): string =>
  `${dayLabel(fromMinutes(from), zone, locale)} ${spanLabel(fromMinutes(from), fromMinutes(to), zone, locale)}`

/** "2027-01": the month in which it begins. */
export const monthOfShift = ({ from }: Pick<Interval, "from">, zone: Zone): string =>
  dayOf(fromMinutes(from), zone).slice(0, 7)

/** A shift in turns of about a day. */
export function dailyTurns({ from, to }: Interval, zone: Zone): Interval[] {
  const startOf = (day: number): number => toMinutes(daysLater(fromMinutes(from), day, zone))
  const length = Math.min(MOST_DAYS, Math.max(1, Math.round((to - from) / DAY)))
  return Array.from({ length }, (_, day) => ({
    from: startOf(day),
    to: day === length - 1 ? to : startOf(day + 1),
  }))
}

/** For each role, its shift and whether it has a gap. */
export type RosterLine = Interval & { shifts: (Shift | undefined)[]; vacant: boolean[] }

/** The roster as a table: a line from each change of hands to the next. Gaps have lines too, and the time between two rosters has none. */
export function rosterLines(shifts: readonly Shift[], meetings: readonly Interval[], zone: Zone): RosterLine[] {
  const gaps = dutyGaps(shifts, meetings)
  const turns = shifts.flatMap((shift) => dailyTurns(shift, zone))
  const starts = new Set(turns.map(({ from }) => from))
  const changes = [...new Set([...turns, ...gaps].flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b)
  const beginning = groupedBy(shifts, ({ from }) => from)
  let running: Shift[] = []
  return changes.slice(0, -1).flatMap((from, at) => {
    running = [...running.filter(({ to }) => to > from), ...(beginning.get(from) ?? [])]
    const line = { from, to: changes[at + 1] ?? from }
    const vacant = DUTY_ROLES.map((role) => gaps.some((gap) => gap.role === role && overlaps(gap, line)))
    if (!starts.has(from) && !vacant.includes(true)) return []
    return { ...line, vacant, shifts: DUTY_ROLES.map((role) => running.find((shift) => shift.role === role)) }
  })
}
