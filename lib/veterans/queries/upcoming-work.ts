import type { UpcomingWork } from "@/lib/core/contracts/upcoming-work"
import { db } from "@/lib/platform/db"

export const upcomingWork: UpcomingWork = async ({ today }) => {
  const rows = await db().round.findMany({
    where: { closedAt: null, untilDay: { gte: today } },
    select: { title: true, fromDay: true },
    orderBy: { fromDay: "asc" },
  })
  return rows.map(({ title, fromDay }) => ({ kind: "rounds", title, when: fromDay }))
}
