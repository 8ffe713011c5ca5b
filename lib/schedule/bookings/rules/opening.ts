import { workingDay } from "@/lib/core/office/rules/working-day"
import type { OwnDays } from "@/lib/core/office/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import { closedMinutes } from "@/lib/schedule/conflicts/rules/opening"

export type OpeningFacts = { opensAt: number; closesAt: number; openDays: string }
type Slot = { from: number; to: number }

/** True when the slot touches a day on which the office does not work. */
export function onDayOff(slot: Slot, zone: Zone, ownDays: OwnDays): boolean {
  const days = new Set([dayOf(fromMinutes(slot.to - 1), zone)])
  for (let at = slot.from; at < slot.to; at += 1440) days.add(dayOf(fromMinutes(at), zone))
  return [...days].some((day) => !workingDay(day, ownDays).works)
}

/** True when the room is open during the whole slot: within its hours, and on a working day if it opens only then. */
export const isOpen = (room: OpeningFacts, slot: Slot, zone: Zone, ownDays: OwnDays): boolean =>
  closedMinutes(slot.from, slot.to, room.opensAt, room.closesAt, zone) === 0 &&
  (room.openDays !== "WORKDAYS" || !onDayOff(slot, zone, ownDays))
