import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { Recent } from "@/lib/kernel/recent"
import { db } from "@/lib/platform/db"

export const order = 20

const MOST = 8
type Listed = { id: string; name: string; aside: string }
/** By event and revision of its draft, because every key that is pressed asks again. */
const lists = new Recent<readonly Listed[]>(20)

async function listOf(eventId: string): Promise<Listed[]> {
  const rows = await db().participation.findMany({
    where: { eventId },
    select: { id: true, person: { select: { name: true, unit: true } }, group: { select: { name: true } } },
    orderBy: [{ category: "asc" }, { group: { position: "asc" } }, { listNumber: "asc" }, { id: "asc" }],
  })
  return rows.map(({ id, person, group }) => ({ id, name: person.name, aside: group?.name || person.unit }))
}

/** The people of the event that is open. */
export async function search({ event, best }: SearchQuestion): Promise<SearchHit[]> {
  if (!event) return []
  const key = `${event.id} ${event.draftRevision}`
  const people = lists.get(key) ?? lists.set(key, await listOf(event.id))
  return best(people, ({ name }) => name, MOST).map(({ id, name, aside }) => ({
    kind: "person",
    key: id,
    text: name,
    aside,
    href: `/events/${event.id}/people/${id}`,
  }))
}
