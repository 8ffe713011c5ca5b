import { db, type Tx } from "@/lib/platform/db"
import type { Difference } from "../schema"

const ID = /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g

/** What was deleted since has no name any more. */
const GONE = "—"

/** Names of everything an entry may refer to, by id. */
async function namesOf(ids: readonly string[], tx: Tx): Promise<Map<string, string>> {
  const where = { id: { in: [...ids] } }
  const named = { id: true, name: true } as const
  const found = await Promise.all([
    tx.user.findMany({ where, select: { id: true, displayName: true } }),
    tx.participation.findMany({ where, select: { id: true, person: { select: { name: true } } } }),
    tx.meeting.findMany({ where, select: { id: true, title: true } }),
    tx.person.findMany({ where, select: named }),
    tx.room.findMany({ where, select: named }),
    tx.venue.findMany({ where, select: named }),
    tx.group.findMany({ where, select: named }),
  ])
  const [users, participations, meetings, ...others] = found
  return new Map([
    ...users.map((user) => [user.id, user.displayName] as const),
    ...participations.map(({ id, person }) => [id, person.name] as const),
    ...meetings.map(({ id, title }) => [id, title] as const),
    ...others.flat().map(({ id, name }) => [id, name] as const),
  ])
}

/** Replaces the ids in entries by the names of what they refer to. */
export async function withNames(entries: readonly (readonly Difference[])[], tx: Tx = db()): Promise<Difference[][]> {
  const ids = new Set(entries.flat().flatMap(({ before, after }) => `${before} ${after}`.match(ID) ?? []))
  const names = ids.size > 0 ? await namesOf([...ids], tx) : new Map<string, string>()
  const named = (text: string) => text.replace(ID, (id) => names.get(id) ?? GONE)
  return entries.map((differences) =>
    differences
      .map(({ field, before, after }) => ({ field, before: named(before), after: named(after) }))
      .filter(({ before, after }) => before !== after),
  )
}
