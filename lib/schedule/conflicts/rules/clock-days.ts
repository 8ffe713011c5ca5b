import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, type Minutes, toMinutes } from "@/lib/kernel/interval"
import { fromWallClock } from "@/lib/kernel/zone-offset"
import type { Zone } from "@/lib/kernel/zoned"
import { wallMinutes } from "./wall-clock"

/** The local day of an instant, as the number of days since 1970-01-01. */
export const dayNumber = (minutes: Minutes, zone: Zone): number => Math.floor(wallMinutes(minutes, zone) / DAY)

/** Day number → "2027-01-12". */
export const dayText = (day: number): string =>
  fromMinutes(day * DAY)
    .toISOString()
    .slice(0, 10)

/** The instant at which a local clock shows `minute` minutes after midnight (0–1440) on a day. */
export function instantOn(day: number, minute: number, zone: Zone): Minutes {
  return toMinutes(new Date(fromWallClock((day * DAY + minute) * 60_000, zone)))
}

/** Counted from the minute before, because some zones skip midnight itself. */
const wallMidnight = (dayFrom: Minutes, zone: Zone): number => wallMinutes(dayFrom - 1, zone) + 1

/** The instant of a clock time (540 for 09:00) on the day that begins at `dayFrom`. Their sum is wrong after a clock change. */
export const atClock = (dayFrom: Minutes, clock: number, zone: Zone): Minutes =>
  fromWallClock((wallMidnight(dayFrom, zone) + Math.round(clock)) * 60_000, zone) / 60_000

/** The reverse of `atClock`. It is negative before that day, and above 1440 after it. */
export const clockOn = (dayFrom: Minutes, instant: Minutes, zone: Zone): number =>
  wallMinutes(instant, zone) - wallMidnight(dayFrom, zone)
