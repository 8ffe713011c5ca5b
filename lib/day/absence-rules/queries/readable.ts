import { eventsAllowing } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { mayKeepRecords } from "../policy"

/** Whether a record of a person that arose in an event may be read. */
export type MayReadRecord = (record: { readonly eventId: string; readonly personId: string }) => boolean

/** Which records of these persons the actor may read. Those of a deleted event go to whoever runs every event of the person. */
export async function readableRecords(
  actor: Actor,
  personIds: readonly string[],
  tx: Tx = db(),
): Promise<MayReadRecord> {
  if (mayKeepRecords(actor, null)) return () => true
  const own = new Set(await eventsAllowing(actor, mayKeepRecords, tx))
  const rows = await tx.event.findMany({ where: { id: { notIn: [...own] } }, select: { id: true } })
  const foreign = new Set(rows.map(({ id }) => id))
  const places = await tx.$queryRaw<{ personId: string }[]>`
    SELECT DISTINCT "personId" FROM "Participation" WHERE "eventId" = ANY(${[...foreign]}) AND "personId" = ANY(${[...personIds]})`
  const shared = new Set(places.map(({ personId }) => personId))
  return ({ eventId, personId }) => own.has(eventId) || (!foreign.has(eventId) && !shared.has(personId))
}

/** Those of these persons who have attendance from an ISO day on that the reader may not see. */
export async function withheldPersons(
  personIds: readonly string[],
  from: string,
  mayRead: MayReadRecord,
): Promise<string[]> {
  const sources = await db().$queryRaw<{ eventId: string; personId: string }[]>`
    SELECT "eventId", "personId" FROM "EnteredAttendance" WHERE "personId" = ANY(${[...personIds]}) AND date >= ${from}
    UNION SELECT "eventId", "personId" FROM "Participation" WHERE "personId" = ANY(${[...personIds]}) AND "eventId" IN (
      SELECT e.id FROM "Event" e JOIN "Register" r ON r."eventId" = e.id WHERE r."endedAt" IS NOT NULL AND e."endsOn" >= ${from})`
  return [...new Set(sources.filter((source) => !mayRead(source)).map(({ personId }) => personId))]
}
