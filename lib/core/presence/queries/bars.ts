import { Prisma } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, type Tx } from "@/lib/platform/db"
import { type BarredAbsence, barDuring } from "../rules/bars"
import type { DatedMandate } from "../rules/mandates"
import { type PresenceScope, partOf, scopeOf } from "../rules/scope"
import type { Bar } from "../schema"
import { bodyIdOf, mandatesAmong } from "./mandates"

/** What keeps a person from a part of the event, from an instant on. */
type BarOf = (participationId: string, scope: PresenceScope, since: Date) => Bar | null

/** The changes of mandate and the deaths of these people of an event. Callers check permissions. */
export async function mandatesOfPlaces(eventId: string, ids: readonly string[], tx: Tx): Promise<DatedMandate[]> {
  const people = await tx.participation.findMany({
    where: { eventId, id: { in: [...ids] } },
    select: { id: true, personId: true, category: true },
  })
  const deputies = people.filter(({ category }) => category === "DEPUTY")
  const others = people.filter(({ category }) => category !== "DEPUTY")
  return [
    ...(await mandatesAmong(tx, await bodyIdOf(tx, eventId), deputies)),
    ...(await mandatesAmong(tx, null, others)),
  ]
}

/** Callers check permissions. */
export async function barsIn(eventId: string, ids: readonly string[], tx: Tx = db()): Promise<BarOf> {
  const changes = await mandatesOfPlaces(eventId, ids, tx)
  if (changes.length === 0) return () => null
  const meetings = await tx.$queryRaw<{ meetingId: string; startsAt: Date; endsAt: Date }[]>`
    SELECT id AS "meetingId", "startsAt", "endsAt" FROM "Meeting"
    WHERE "eventId" = ${eventId} AND "cancelledAt" IS NULL AND "startsAt" IS NOT NULL AND "endsAt" IS NOT NULL ORDER BY "startsAt"`
  const ofPerson = groupedBy(changes, ({ participationId }) => participationId)
  return (participationId, scope, since) => barDuring(ofPerson.get(participationId) ?? [], scope, meetings, since)
}

export type Whose = { readonly eventIds: readonly string[] } | { readonly participationIds: readonly string[] }
type Row = Parameters<typeof scopeOf>[0] & { id: string; participationId: string; eventId: string; saidAt: Date }

/** A condition for a query with the participation as `place`. */
export const placeIsAmong = (whose: Whose): Prisma.Sql =>
  "eventIds" in whose
    ? Prisma.sql`place."eventId" = ANY(${[...whose.eventIds]})`
    : Prisma.sql`place.id = ANY(${[...whose.participationIds]})`

/** The approved leave of those whose mandate has ever changed. There is seldom any, and then nothing else is read. */
function leaveOfChanged(whose: Whose, tx: Tx): Promise<Row[]> {
  return tx.$queryRaw`
    SELECT leave.id, leave."participationId", place."eventId", leave."meetingId", leave."from", leave."to", leave."saidAt"
    FROM "Presence" leave JOIN "Participation" place ON place.id = leave."participationId"
    WHERE ${placeIsAmong(whose)} AND answer = 'LEAVE' AND decision = 'APPROVED' AND "endedAt" IS NULL AND "noticeId" IS NULL AND (
      EXISTS (SELECT FROM "MandateChange" WHERE "participationId" = place.id)
      OR EXISTS (SELECT FROM "Death" WHERE "personId" = place."personId")
      OR EXISTS (SELECT FROM "BodyMember" WHERE "personId" = place."personId" AND "untilDay" IS NOT NULL))`
}

/**
 * The absences that are no leave, by the id of their row: the person could not have attended any meeting that they free. Nothing
 * marks such a row, so it is leave again if the mandate is put right. Callers check permissions.
 */
export async function barredAbsences(whose: Whose, tx: Tx = db()): Promise<Map<string, BarredAbsence>> {
  const barred = new Map<string, BarredAbsence>()
  for (const [eventId, rows] of groupedBy(await leaveOfChanged(whose, tx), (row) => row.eventId)) {
    const ids = rows.map(({ participationId }) => participationId)
    const barOf = await barsIn(eventId, ids, tx)
    for (const { id, participationId, saidAt, ...row } of rows) {
      const scope = scopeOf(row)
      const bar = barOf(participationId, scope, saidAt)
      if (bar) barred.set(id, { participationId, scope, bar })
    }
  }
  return barred
}

/** Whether an answer about this scope could end or override the absence of somebody who may not attend then. */
export async function isSettledByMandate(
  tx: Tx,
  participationId: string,
  scope: PresenceScope,
  now: Date,
): Promise<boolean> {
  const rows = await leaveOfChanged({ participationIds: [participationId] }, tx)
  // An answer about the whole event ends no absence from a part of it.
  const row = rows.find((leave) => partOf(scope) !== null || partOf(scopeOf(leave)) === null)
  return row !== undefined && (await barsIn(row.eventId, [participationId], tx))(participationId, scope, now) !== null
}
