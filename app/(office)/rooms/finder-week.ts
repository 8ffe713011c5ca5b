import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { travelMinutes } from "@/lib/core/venues/queries/rooms"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { roomsWeek } from "@/lib/schedule/bookings/queries/week"
import { shiftDay } from "@/lib/session/documents/rules/weekly/week-days"
import { boardDays } from "./board-range"

/** What finding a room on this day needs: everything in all rooms, in the week of the day and the week after. */
export async function finderWeek(actor: UserActor, day: string, locale: Locale) {
  const settings = await officeSettingsOf()
  const days = [day, shiftDay(day, 7)].flatMap((date) => boardDays("week", date, settings, locale))
  const [entries, travel] = await Promise.all([
    roomsWeek(actor, days[0]?.from ?? 0, days.at(-1)?.to ?? 0),
    travelMinutes(actor),
  ])
  return { days, entries, travel }
}
