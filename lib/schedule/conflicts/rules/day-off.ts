import { workingDay } from "@/lib/core/office/rules/working-day"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { ConflictPlan, FindingData } from "../schema"
import { dayNumber, dayText } from "./clock-days"

type DayOff = FindingData & { kind: "day_off" }

/**
 * The first local day of a meeting on which its room is closed (rooms open on workdays only), else the first day on
 * which nobody works (if the settings ask for it); null when there is none. A meeting that ends at midnight does not
 * reach the next day.
 */
export function dayOff(from: number, to: number, room: RoomDto | null, plan: ConflictPlan): DayOff | null {
  const onlyWorkdays = room?.openDays === "WORKDAYS"
  if (!onlyWorkdays && !plan.settings?.holidays) return null
  for (let number = dayNumber(from, plan.zone); number <= dayNumber(to - 1, plan.zone); number += 1) {
    const day = dayText(number)
    const { works, reason, name } = workingDay(day, plan.settings?.ownDays)
    if (works) continue
    if (onlyWorkdays) return { kind: "day_off", day, reason: "closed", name, roomId: room.id }
    if (isUnrestricted(day, plan)) continue
    return { kind: "day_off", day, reason: reason === "weekend" ? "weekend" : "holiday", name, roomId: null }
  }
  return null
}

/** True for an ordinary event's own days, on which the office's calendar and hours do not count. */
export function isUnrestricted(day: string, { settings }: ConflictPlan): boolean {
  const days = settings?.unrestrictedDays
  return days !== undefined && days.startsOn <= day && day <= days.endsOn
}
