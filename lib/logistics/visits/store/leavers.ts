import { deleteUnusedPersons } from "@/lib/core/directory/store/unused"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { ensureOffice } from "@/lib/core/events/store/office"
import { handMessages, stillWaits } from "@/lib/core/notices/queries/by-hand"
import { NO_GUEST } from "@/lib/core/people/queries/joinable"
import { removeParticipants } from "@/lib/core/people/store/remove"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { tellLeaver } from "@/lib/session/itineraries/store/tell-differences"
import { schedulePart } from "../queries/arrangements"
import type { OpenVisit } from "./open"

/** Deletes the former guests for whom no message waits any more, or only this one. Returns their number. */
export async function deleteToldGuests(tx: Tx, now: Date, personId?: string): Promise<number> {
  const places = await tx.participation.findMany({
    where: { eventId: OFFICE_ID, personId, person: { leftVisitAt: { not: null } } },
    select: { id: true, personId: true },
  })
  if (places.length === 0) return 0
  const ids = places.map(({ id }) => id)
  const toRing = await handMessages(tx, Prisma.sql`m."participationId" = ANY(${ids}) AND ${stillWaits(now)}`, now)
  const toSend = await tx.$queryRaw<{ participationId: string }[]>`
    SELECT payload->>'pageOf' AS "participationId" FROM "OutboxMessage"
    WHERE "sentAt" IS NULL AND "failedAt" IS NULL AND payload->>'pageOf' = ANY(${ids})`
  const waiting = new Set([...toRing, ...toSend].map(({ participationId }) => participationId))
  const done = places.filter(({ id }) => !waiting.has(id))
  const doneIds = { in: done.map(({ id }) => id) }
  const personIds = done.map((place) => place.personId)
  await tx.handMessage.deleteMany({ where: { participationId: doneIds } })
  await tx.heardFact.deleteMany({ where: { participationId: doneIds } })
  await tx.participation.deleteMany({ where: { id: doneIds } })
  await deleteUnusedPersons(tx, personIds)
  return done.length
}

/** Takes somebody off a visit's list, and tells them on the office's. A guest stays there only while that message waits. */
export async function takeOffVisit(
  open: OpenVisit,
  person: { readonly id: string; readonly personId: string },
): Promise<Outcome<unknown>> {
  const { tx, actor, event, now } = open
  const { personId } = person
  const isOnlyGuest = (await tx.person.count({ where: { id: personId, NOT: NO_GUEST } })) > 0
  if (isOnlyGuest) {
    // A guest is in no directory, from which people are otherwise put on that list.
    await ensureOffice(tx)
    await tx.participation.createMany({
      data: { eventId: OFFICE_ID, personId, category: "INVITED" },
      skipDuplicates: true,
    })
  }
  await tellLeaver(open, schedulePart, person)
  const removed = await removeParticipants(tx, actor, { eventId: event.id, ids: [person.id] })
  if (!removed.ok || !isOnlyGuest) return removed
  await tx.person.update({ where: { id: personId }, data: { leftVisitAt: now } })
  await deleteToldGuests(tx, now, personId)
  return removed
}
