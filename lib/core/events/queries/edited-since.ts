import type { Tx } from "@/lib/platform/db"

/** Whether anything but attendees' own replies has changed an event's draft since this revision. Callers check permissions. */
export async function isEditedSince(tx: Tx, eventId: string, revision: number): Promise<boolean> {
  const unedited = await tx.$queryRaw<unknown[]>`
    SELECT 1 FROM "Event" WHERE id = ${eventId} AND ("draftRevision" = ${revision}
      OR "draftRevision" = "repliesThrough" AND ${revision}::int BETWEEN "repliesAfter" AND "repliesThrough")`
  return unedited.length === 0
}
