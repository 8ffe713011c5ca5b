import type { ByNoun } from "@/lib/core/contracts/noun"
import type { TodayPart } from "@/lib/core/contracts/today"
import { todayPart as duty } from "@/lib/day/duty/queries/today"
import { todayPart as bookings } from "@/lib/schedule/bookings/queries/today"
import { todayPart as itineraries } from "@/lib/session/itineraries/queries/today"
import { todayPart as tasks } from "@/lib/session/tasks/queries/today"

/** What a noun adds to the first screen. */
export const TODAY_PARTS: ByNoun<TodayPart> = {
  bookings,
  itineraries,
  tasks,
  duty,
}
