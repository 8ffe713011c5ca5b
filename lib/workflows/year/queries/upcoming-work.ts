import type { UpcomingWork } from "@/lib/core/contracts/upcoming-work"
import { db } from "@/lib/platform/db"

export const upcomingWork: UpcomingWork = async ({ today }) => {
  const rows = await db().yearLine.findMany({
    where: { day: { gte: today }, doneOn: "" },
    select: { title: true },
    orderBy: { day: "asc" },
  })
  return rows.map(({ title }) => ({ kind: "yearLines", title }))
}
