import type { UpcomingWork } from "@/lib/core/contracts/upcoming-work"
import { db } from "@/lib/platform/db"
import { STILL_OPEN } from "../schema/item"

export const upcomingWork: UpcomingWork = async () => {
  const rows = await db().followUpItem.findMany({
    where: { state: { in: [...STILL_OPEN] } },
    select: { title: true, due: true },
    orderBy: { due: "asc" },
  })
  return rows.map(({ title, due }) => ({ kind: "followUps", title, when: due }))
}
