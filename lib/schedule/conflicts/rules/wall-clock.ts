import type { Minutes } from "@/lib/kernel/interval"
import { offsetOf } from "@/lib/kernel/zone-offset"
import type { Zone } from "@/lib/kernel/zoned"

/**
 * An instant as minutes on the local clock: whole days of 1440 plus the minute of the day. Allows comparing hours
 * without date objects in loops.
 */
export const wallMinutes = (minutes: Minutes, zone: Zone): number => minutes + offsetOf(minutes * 60_000, zone) / 60_000
