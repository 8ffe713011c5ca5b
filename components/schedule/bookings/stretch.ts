import type { RoomDto } from "@/lib/core/venues/schema"
import { DAY } from "@/lib/kernel/day-minutes"
import type { Interval } from "@/lib/kernel/interval"
import type { Zone } from "@/lib/kernel/zoned"
import type { RoomEntry } from "@/lib/schedule/bookings/schema"
import { atClock } from "@/lib/schedule/conflicts/rules/clock-days"

/** The entries within a period. */
export const within = (entries: readonly RoomEntry[], { from, to }: Interval): RoomEntry[] =>
  entries.filter((entry) => entry.from < to && entry.to > from)

/**
 * The hours to show for a day: working hours, extended for earlier or later entries. Full hours, in minutes since the
 * epoch.
 */
export function hoursOf(
  entries: readonly RoomEntry[],
  dayFrom: number,
  office: { from: number; to: number },
  zone: Zone,
): Interval {
  const hour = (minutes: number, up: boolean) => {
    const hours = (minutes - dayFrom) / 60
    return dayFrom + (up ? Math.ceil(hours) : Math.floor(hours)) * 60
  }
  const day = { from: dayFrom, to: atClock(dayFrom, DAY, zone) }
  const own = within(entries, day)
  const from = Math.min(
    hour(atClock(dayFrom, office.from, zone), false),
    ...own.map((entry) => hour(entry.from, false)),
  )
  const to = Math.max(hour(atClock(dayFrom, office.to, zone), true), ...own.map((entry) => hour(entry.to, true)))
  return { from: Math.max(day.from, from), to: Math.min(day.to, to) }
}

const SHORTEST = 15

/**
 * The free periods of a room on a day: within its hours and the period shown, after `now`, leaving set-up and
 * clear-away time on both sides. In steps of five minutes, at least 15 minutes long.
 */
export function gapsOf(
  room: RoomDto,
  entries: readonly RoomEntry[],
  dayFrom: number,
  drawn: Interval,
  now: number,
  zone: Zone,
): Interval[] {
  const first = Math.max(drawn.from, atClock(dayFrom, room.opensAt, zone), Math.ceil(now / 5) * 5)
  const last = Math.min(drawn.to, atClock(dayFrom, room.closesAt, zone))
  const taken = entries
    .map((entry) => ({
      from: entry.from - entry.setUpMinutes - room.clearAwayMinutes,
      to: entry.to + entry.clearAwayMinutes + room.setUpMinutes,
    }))
    .sort((a, b) => a.from - b.from)
  const gaps: Interval[] = []
  let free = first
  for (const busy of taken) {
    if (Math.min(busy.from, last) - free >= SHORTEST) gaps.push({ from: free, to: Math.min(busy.from, last) })
    free = Math.max(free, Math.ceil(busy.to / 5) * 5)
  }
  if (last - free >= SHORTEST) gaps.push({ from: free, to: last })
  return gaps
}

/**
 * The time selected by a click into a free period: from the preceding half hour, for an hour or as long as possible.
 */
export function slotAt(gap: Interval, minute: number, dayFrom: number): Interval {
  const half = dayFrom + Math.floor((minute - dayFrom) / 30) * 30
  const from = Math.max(gap.from, Math.min(half, gap.to - SHORTEST))
  return { from, to: Math.min(gap.to, from + 60) }
}
