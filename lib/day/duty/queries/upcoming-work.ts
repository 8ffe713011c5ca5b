import type { UpcomingWork } from "@/lib/core/contracts/upcoming-work"
import { db } from "@/lib/platform/db"

export const upcomingWork: UpcomingWork = async ({ now }) => {
  const rows = await db().dutyShift.findMany({
    where: { endsAt: { gt: now }, holderId: { not: null } },
    select: { startsAt: true, holder: { select: { person: { select: { name: true } } } } },
    orderBy: { startsAt: "asc" },
  })
  return rows.map(({ holder, startsAt }) => ({ kind: "shifts", title: holder?.person.name ?? "", when: startsAt }))
}
