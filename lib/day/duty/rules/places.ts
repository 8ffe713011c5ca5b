import { OFFICE_ID } from "@/lib/core/events/schema"
import { dayAfter } from "@/lib/kernel/when/days"

/** The page of the office's roster, or of an event's. */
export const rosterPath = (eventId: string): string => (eventId === OFFICE_ID ? "/duty" : `/events/${eventId}/duty`)

/** The month that an address asks for ("2027-01"), if it is one. */
export const monthAsked = (asked: unknown): string | undefined =>
  typeof asked === "string" && /^2\d{3}-(0[1-9]|1[0-2])$/.test(asked) ? asked : undefined

/** A month's first and last day, and the months before and after it. */
export function monthAround(month: string): { from: string; to: string; before: string; after: string } {
  const from = `${month}-01`
  const after = dayAfter(from, 31).slice(0, 7)
  return { from, to: dayAfter(`${after}-01`, -1), before: dayAfter(from, -1).slice(0, 7), after }
}
