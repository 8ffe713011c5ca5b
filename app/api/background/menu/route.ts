import type { NavMarks } from "@/components/shell/marks"
import { eventFor } from "@/lib/core/events/queries/access"
import { clock } from "@/lib/platform/clock"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { eventCounts } from "@/lib/workflows/readiness/queries/nav-marks"
import { backgroundRoute } from "../answer"

/** The numbers in the office's menu, or with `?event=` in that event's. "today" counts all that waits, in whichever event. */
export const GET = backgroundRoute(async (actor, parameters): Promise<NavMarks | null> => {
  const eventId = parameters.get("event")
  const access = eventId === null ? undefined : await eventFor(actor, eventId)
  if (access === null) return null
  const now = clock.now()
  const [items, counts] = await Promise.all([
    waitingFor(actor, now),
    access ? eventCounts(actor, access.event, now) : {},
  ])
  const waiting: NavMarks["waiting"] = {}
  for (const item of items)
    if (!access || item.eventId === eventId) waiting[item.marks] = (waiting[item.marks] ?? 0) + 1
  return { counts, waiting: { ...waiting, today: items.length } }
})
