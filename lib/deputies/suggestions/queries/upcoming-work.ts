import type { UpcomingWork } from "@/lib/core/contracts/upcoming-work"
import { STILL_OPEN } from "@/lib/follow-up/follow-up/schema/item"
import { db } from "@/lib/platform/db"

export const upcomingWork: UpcomingWork = async () => {
  const watched = { followUp: { state: { in: [...STILL_OPEN] } } }
  const rows = await db().suggestion.findMany({
    where: {
      mergedIntoId: null,
      OR: [
        { state: { in: ["handedIn", "accepted"] } },
        { assignments: { some: { OR: [watched, { replies: { some: { promise: watched } } }] } } },
      ],
    },
    select: { title: true },
    orderBy: { handedInAt: "asc" },
  })
  return rows.map(({ title }) => ({ kind: "suggestions", title }))
}
