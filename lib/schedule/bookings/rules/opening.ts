import { workingDay } from "@/lib/core/office/rules/working-day"
import type { OwnDays } from "@/lib/core/office/schema"
import type { Zone } from "@/lib/kernel/zoned"
import { dayNumber, dayText } from "@/lib/schedule/conflicts/rules/clock-days"
import { closedMinutes } from "@/lib/schedule/conflicts/rules/opening"

export type OpeningFacts = { opensAt: number; closesAt: number; openDays: string }
type Slot = { from: number; to: number }

/** True when the slot touches a day on which the office does not work. */
export function onDayOff(slot: Slot, zone: Zone, ownDays: OwnDays): boolean {
  for (let day = dayNumber(slot.from, zone); day <= dayNumber(slot.to - 1, zone); day += 1)
    if (!workingDay(dayText(day), ownDays).works) return true
  return false
}

/** True when the room is open during the whole slot: within its hours, and on a working day if it opens only then. */
export const isOpen = (room: OpeningFacts, slot: Slot, zone: Zone, ownDays: OwnDays): boolean =>
  closedMinutes(slot.from, slot.to, room.opensAt, room.closesAt, zone) === 0 &&
  (room.openDays !== "WORKDAYS" || !onDayOff(slot, zone, ownDays))
