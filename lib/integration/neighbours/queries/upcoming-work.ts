import type { UpcomingWork } from "@/lib/core/contracts/upcoming-work"
import { db } from "@/lib/platform/db"

export const upcomingWork: UpcomingWork = async ({ now }) => {
  const rows = await db().timeRequest.findMany({
    where: { answer: "", OR: [{ startsAt: { gt: now } }, { meeting: { startsAt: { gt: now }, cancelledAt: null } }] },
    select: { leaderName: true, startsAt: true },
    orderBy: { startsAt: "asc" },
  })
  return rows.map(({ leaderName, startsAt }) => ({ kind: "timeRequests", title: leaderName, when: startsAt }))
}
