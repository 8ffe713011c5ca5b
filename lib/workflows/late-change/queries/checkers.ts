import { mayCheckVersion } from "@/lib/core/events/policy"
import { db } from "@/lib/platform/db"

/** The names of those who may check what these authors have entered; of the event's checkers alone, if it has any. */
export async function checkersOf(eventId: string, authorIds: readonly string[]): Promise<string[]> {
  const users = await db().user.findMany({
    where: { disabledAt: null, OR: [{ role: "ADMINISTRATOR" }, { memberships: { some: { eventId } } }] },
    select: { id: true, displayName: true, role: true, memberships: { where: { eventId }, select: { areas: true } } },
    orderBy: { loginName: "asc" },
  })
  const able = users.filter(({ id, displayName: name, role, memberships }) =>
    mayCheckVersion({ kind: "user", id, name, role }, memberships[0] ?? null, authorIds),
  )
  const checkers = able.filter(({ role }) => role === "CHECKER")
  return (checkers.length > 0 ? checkers : able).map(({ displayName }) => displayName)
}
