import { loadUnawareOfSeats } from "@/lib/core/notices/queries/heard"
import { db } from "@/lib/platform/db"
import { latestPublished, publishedPlan } from "@/lib/session/itineraries/queries/versions"
import { diffSnapshots } from "@/lib/session/itineraries/rules/diff"

/** The names of those whom the newest version has reseated, and who never heard of a seat. Callers check permissions. */
export async function loadQuietlyReseated(eventId: string, only?: ReadonlySet<string>): Promise<string[]> {
  const latest = await latestPublished(db(), eventId)
  const before = latest?.snapshot.seating.length ? await publishedPlan(db(), eventId, latest.number - 1) : null
  if (!latest || !before) return []
  const reseated = [...diffSnapshots(before, latest.snapshot, only)].flatMap(([id, changes]) =>
    changes.some(({ code }) => code === "seat_changed") ? id : [],
  )
  const unaware = await loadUnawareOfSeats(db(), reseated)
  if (unaware.size === 0) return []
  const people = await db().participation.findMany({
    where: { id: { in: [...unaware] } },
    select: { person: { select: { name: true } } },
    orderBy: [{ listNumber: "asc" }, { id: "asc" }],
  })
  return people.map(({ person }) => person.name)
}
