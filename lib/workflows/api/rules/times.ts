import type { OfficeSettings } from "@/lib/core/office/schema"
import { formTime } from "@/lib/kernel/clock-change"
import { clockText, DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, type Interval, toMinutes, uncovered } from "@/lib/kernel/interval"
import { dayOf, daysLater, instantOf, midnightOf, type Zone } from "@/lib/kernel/zoned"
import type { RoomFacts } from "@/lib/schedule/bookings/rules/facts"
import { onDayOff } from "@/lib/schedule/bookings/rules/opening"

/** Two instants as the forms of bookings and meetings have them. */
export function formTimes(startsAt: Date, endsAt: Date, zone: Zone) {
  const day = dayOf(startsAt, zone)
  const endDay = dayOf(endsAt, zone)
  return { day, from: formTime(startsAt, zone), to: formTime(endsAt, zone), endDay: endDay === day ? "" : endDay }
}

type Office = Pick<OfficeSettings, "zone" | "ownDays">

/** When a room is closed within `whole`: outside its hours, which may run past midnight, and on the days off that it keeps. */
function closedTimes(room: RoomFacts, whole: Interval, { zone, ownDays }: Office): Interval[] {
  const dayBefore = daysLater(midnightOf(fromMinutes(whole.from), zone), -1, zone)
  const midnight = (days: number): Date => daysLater(dayBefore, days, zone)
  const at = (days: number, minute: number): number => {
    const day = midnight(days + Math.floor(minute / DAY))
    return toMinutes(instantOf(dayOf(day, zone), clockText(minute % DAY), zone) ?? day)
  }
  const closesAt = room.closesAt <= room.opensAt ? room.closesAt + DAY : room.closesAt
  const open: Interval[] = []
  const daysOff: Interval[] = []
  for (let days = 0; at(days, 0) < whole.to; days += 1) {
    open.push({ from: at(days, room.opensAt), to: at(days, closesAt) })
    const day = { from: at(days, 0), to: at(days, DAY) }
    if (room.openDays === "WORKDAYS" && onDayOff(day, zone, ownDays)) daysOff.push(day)
  }
  return [...uncovered(whole, open), ...daysOff]
}

/** The parts of `whole` in which a booking fits: the room is open, and its set-up and clear-away touch none of `holds`. */
export function freeTimesOf(room: RoomFacts, holds: readonly Interval[], whole: Interval, office: Office): Interval[] {
  const taken = holds.map(({ from, to }) => ({ from: from - room.clearAwayMinutes, to: to + room.setUpMinutes }))
  return uncovered(whole, [...taken, ...closedTimes(room, whole, office)])
}
