import type { UpcomingWork } from "@/lib/core/contracts/upcoming-work"
import { db } from "@/lib/platform/db"

export const upcomingWork: UpcomingWork = async ({ now }) => {
  const rows = await db().busRun.findMany({
    where: { meeting: { endsAt: { gt: now }, cancelledAt: null } },
    select: { bus: { select: { name: true } }, meeting: { select: { title: true, startsAt: true } } },
    orderBy: { meeting: { startsAt: "asc" } },
  })
  return rows.map(({ bus, meeting }) => ({
    kind: "busRuns",
    title: `${meeting.title} ${bus.name}`,
    when: meeting.startsAt,
  }))
}
