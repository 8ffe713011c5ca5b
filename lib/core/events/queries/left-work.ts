import type { LeftWork } from "@/lib/core/contracts/left-work"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayRunEvent } from "../policy"

/** Events that are not over, and that no other member can run. */
export const leftWork: LeftWork = async ({ userId, today, locale }) => {
  const events = await db().event.findMany({
    where: { members: { some: { userId } }, endsOn: { gte: today }, archivedAt: null, kind: { not: "office" } },
    select: {
      id: true,
      title: true,
      members: {
        where: { user: { disabledAt: null } },
        select: { areas: true, user: { select: { id: true, displayName: true, role: true } } },
      },
    },
    orderBy: [{ startsOn: "asc" }, { id: "asc" }],
  })
  const kind = wordsFor(locale, "events")("leftWork")
  return events
    .filter(
      ({ members }) =>
        !members.some(({ areas, user }) => mayRunEvent({ kind: "user", ...user, name: user.displayName }, { areas })),
    )
    .map(({ id, title }) => ({ id, kind, title, href: `/events/${id}/settings` }))
}
