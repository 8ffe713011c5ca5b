import { fromMinutes } from "@/lib/kernel/interval"
import type { Zone } from "@/lib/kernel/zoned"
import { instantOn } from "./clock-days"

/** The instant (minutes) at which a local day ("2027-01-14") ends. */
const endOfDay = (day: string, zone: Zone): number =>
  instantOn(Date.parse(`${day}T00:00:00Z`) / 86_400_000 + 1, 0, zone)

/** The end of a waiver: "" = none (null), "event" = after the event's last day, else after the given day. */
export function waiverEnd(until: string, event: { endsOn: string; zone: Zone }): Date | null {
  const day = until === "event" ? event.endsOn : until
  return day === "" ? null : fromMinutes(endOfDay(day, event.zone))
}
