import type { Zone } from "@/lib/kernel/zoned"
import { dayNumber, instantOn } from "../clock-days"

/** The earliest start of a meeting that waits for one ending at `end`. */
export function earliestAfter(end: number, { minutes, days }: { minutes: number; days: number }, zone: Zone): number {
  const rested = end + minutes
  return days === 0 ? rested : Math.max(rested, instantOn(dayNumber(end, zone) + days, 0, zone))
}
