import { DAY } from "@/lib/kernel/day-minutes"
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
  return Math.max(0, sinceStart(quietTo * 60) - sinceStart(minuteOfDay(now, zone)))
}
