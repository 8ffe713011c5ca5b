import type { LeftWork } from "@/lib/core/contracts/left-work"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { runnersOf } from "./runners"

/** Events that are not over, and that no other member can run. */
export const leftWork: LeftWork = async ({ userId, today, locale }) => {
  const events = await db().event.findMany({
    where: { members: { some: { userId } }, endsOn: { gte: today }, archivedAt: null, kind: { not: "office" } },
    select: { id: true, title: true },
    orderBy: [{ startsOn: "asc" }, { id: "asc" }],
  })
  const runners = await runnersOf(events.map(({ id }) => id))
  const kind = wordsFor(locale, "events")("leftWork")
  return events
    .filter(({ id }) => runners.get(id)?.length === 0)
    .map(({ id, title }) => ({ id, kind, title, href: `/events/${id}/settings` }))
}
