import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, timeOf, type Zone } from "@/lib/kernel/zoned"

export type Urgency = "none" | "atOnce" | "overdue" | "byTime" | "today" | "tomorrow" | "later"

/** How near a deadline is. One at 23:59 is a day, not a time. */
export function urgencyOf(due: Date | null, now: Date, zone: Zone): Urgency {
  if (due === null) return "none"
  // A page and its menu read the clock one after the other, so `now` comes back a moment off.
  if (Math.abs(due.getTime() - now.getTime()) < 60_000) return "atOnce"
  if (due < now) return "overdue"
  const today = dayOf(now, zone)
  if (dayOf(due, zone) === today) return timeOf(due, zone) === "23:59" ? "today" : "byTime"
  return dayOf(due, zone) === dayAfter(today, 1) ? "tomorrow" : "later"
}
