import { groupedBy } from "@/lib/kernel/grouped"
import { db } from "@/lib/platform/db"
import { mayRunEvent } from "../policy"

/** For each of these events, the names of the members who can run it and are not disabled. The caller checks the right. */
export async function runnersOf(eventIds: readonly string[]): Promise<ReadonlyMap<string, string[]>> {
  if (eventIds.length === 0) return new Map()
  const members = await db().eventMember.findMany({
    where: { eventId: { in: [...eventIds] }, user: { disabledAt: null } },
    select: { eventId: true, areas: true, user: { select: { id: true, displayName: true, role: true } } },
    orderBy: { id: "asc" },
  })
  const running = groupedBy(
    members.filter(({ areas, user }) => mayRunEvent({ kind: "user", ...user, name: user.displayName }, { areas })),
    ({ eventId }) => eventId,
  )
  return new Map(eventIds.map((eventId) => [eventId, (running.get(eventId) ?? []).map(({ user }) => user.displayName)]))
}
