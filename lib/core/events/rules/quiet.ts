import { DAY } from "@/lib/kernel/day-minutes"
import { fromWallClock, instantsAt, wallClock } from "@/lib/kernel/zone-offset"
import type { Zone } from "@/lib/kernel/zoned"
import { minuteOfDay } from "@/lib/kernel/zoned"
import type { LimitSettings } from "../schema/limits"
/** Minutes until the quiet hours end; 0 outside of them. */
export function quietMinutesLeft(
  { quietFrom, quietTo }: Pick<LimitSettings, "quietFrom" | "quietTo">,
  zone: Zone,
  now: Date,
): number {
  const sinceStart = (minute: number): number => (minute - quietFrom * 60 + DAY) % DAY
  const left = Math.max(0, sinceStart(quietTo * 60) - sinceStart(minuteOfDay(now, zone)))
  if (left === 0) return 0
  const wall = wallClock(now, zone).getTime() + left * 60_000
  const end = instantsAt(wall, zone).find((instant) => instant > now.getTime()) ?? fromWallClock(wall, zone)
  return (end - now.getTime()) / 60_000
}
