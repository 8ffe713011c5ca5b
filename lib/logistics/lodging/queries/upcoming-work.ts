import type { UpcomingWork } from "@/lib/core/contracts/upcoming-work"
import { db } from "@/lib/platform/db"

export const upcomingWork: UpcomingWork = async ({ today }) => {
  const rows = await db().stay.findMany({
    where: { leavesOn: { gt: today } },
    select: { arrivesOn: true, participation: { select: { person: { select: { name: true } } } } },
    orderBy: { arrivesOn: "asc" },
  })
  return rows.map(({ participation, arrivesOn }) => ({
    kind: "stays",
    title: participation.person.name,
    when: arrivesOn,
  }))
}
