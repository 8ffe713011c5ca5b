import type { UpcomingWork } from "@/lib/core/contracts/upcoming-work"
import { db } from "@/lib/platform/db"

export const upcomingWork: UpcomingWork = async ({ now }) => {
  const rows = await db().sitting.findMany({
    where: { endsAt: { gt: now } },
    select: { name: true, startsAt: true },
    orderBy: { startsAt: "asc" },
  })
  return rows.map(({ name, startsAt }) => ({ kind: "meals", title: name, when: startsAt }))
}
