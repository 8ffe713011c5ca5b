import { clockText, DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, type Minutes, toMinutes } from "@/lib/kernel/interval"
import { instantOf, type Zone } from "@/lib/kernel/zoned"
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
  const [on, at] = minute >= DAY ? [day + 1, minute - DAY] : [day, minute]
  const clock = clockText(at)
  const instant = instantOf(dayText(on), clock, zone)
  if (!instant) throw new Error(`no such wall time: ${dayText(on)} ${clock}`)
  return toMinutes(instant)
}
