import type { UpcomingWork } from "@/lib/core/contracts/upcoming-work"
import { db } from "@/lib/platform/db"

export const upcomingWork: UpcomingWork = async ({ today }) => {
  const rows = await db().visit.findMany({
    where: { cancelledAt: null, event: { endsOn: { gte: today } } },
    select: { unit: true, event: { select: { startsOn: true } } },
    orderBy: { event: { startsOn: "asc" } },
  })
  return rows.map(({ unit, event }) => ({ kind: "visits", title: unit, when: event.startsOn }))
}
