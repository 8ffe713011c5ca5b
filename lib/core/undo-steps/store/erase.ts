import { OFFICE_ID } from "@/lib/core/events/schema"
import { db, type Tx } from "@/lib/platform/db"
import { OFFICE_STEP_DAYS } from "../schema/rows"

/**
 * Deletes the steps of all events that hold a person, also of events whose list the person has left: those could bring them back.
 */
export async function forgetPerson(tx: Tx, personId: string): Promise<void> {
  await tx.$executeRaw`
  WITH places AS (
    SELECT DISTINCT "eventId", place #>> '{}' AS id
    FROM "Step", jsonb_path_query(data, 'strict $.** ? (@.personId == $person && exists(@.id)).id',
      jsonb_build_object('person', ${personId}::text), true) place
    WHERE area = 'people' AND position(${personId} IN data::text) > 0)
  DELETE FROM "Step" step USING places
  WHERE step."eventId" = places."eventId" AND position(places.id IN concat(words::text, data::text)) > 0`
  await tx.$executeRaw`DELETE FROM "Step" WHERE area = 'small-meetings' AND position(${personId} IN data::text) > 0`
  await forgetRecords(tx, [personId])
}

/** Deletes the steps of rows that hold one of these ids: of an erased person, or of records that tell of them. */
export async function forgetRecords(tx: Tx, ids: readonly string[]): Promise<void> {
  await tx.$executeRaw`DELETE FROM "Step" WHERE words ->> 'code' = 'rows' AND data::text LIKE ANY(${ids.map((id) => `%${id}%`)}::text[])`
}

/** Deletes the office's steps of rows that are too old. What the answers to an absence keep stays as long as the absence. */
export async function forgetOldSteps(now: Date): Promise<void> {
  const oldest = new Date(now.getTime() - OFFICE_STEP_DAYS * 86_400_000)
  await db().step.deleteMany({
    where: { eventId: OFFICE_ID, at: { lt: oldest }, words: { path: ["code"], equals: "rows" } },
  })
}
