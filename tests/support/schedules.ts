import { db } from "@/lib/platform/db"
import { loadSchedules } from "@/lib/session/itineraries/queries/schedules"
import { changesFormat } from "@/lib/session/itineraries/schema/itinerary"

/** The entries of everybody's published schedule, by participation id. */
export async function allSchedules(eventId?: string) {
  const places = await db().participation.findMany({ where: { eventId }, select: { id: true } })
  const schedules = await loadSchedules(
    db(),
    places.map(({ id }) => id),
  )
  return new Map(Array.from(schedules, ([id, { entries }]) => [id, entries]))
}

/** The changes in the notices of the versions that `version` selects, by participation id. */
export async function notifiedChanges(version) {
  const copies = await db().noticeRecipient.findMany({ where: { notice: { version } }, orderBy: { id: "asc" } })
  return new Map(copies.map(({ participationId, changes }) => [participationId, changesFormat.open(changes)]))
}
