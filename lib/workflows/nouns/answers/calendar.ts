import type { OfficeCalendar } from "@/lib/core/contracts/calendar"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { calendar as neighbours } from "@/lib/integration/neighbours/queries/calendar"
import { calendar as visits } from "@/lib/logistics/visits/queries/calendar"

/** What a noun has in the office's calendar beside meetings and bookings: on Today, and in the weekly list. */
export const CALENDARS: ByNoun<OfficeCalendar> = {
  neighbours,
  visits,
}
