import { calendar as neighbours } from "@/lib/neighbours/queries/calendar"
import { calendar as visits } from "@/lib/visits/queries/calendar"
import type { ByNoun } from "../schema"
import type { OfficeCalendar } from "../schema/calendar"

/** What a noun has in the office's calendar beside meetings and bookings: on Today, and in the weekly list. */
export const CALENDARS: ByNoun<OfficeCalendar> = {
  neighbours,
  visits,
}
