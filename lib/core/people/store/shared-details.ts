import { type AuditRecord, writeAudits } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { inParts } from "./in-parts"

/** A changed person with the values of the person's own fields (PERSON_FIELDS) before and after. */
export type ChangedDetails = { personId: string; name: string; before: object; after: object }

/**
 * Tells the other events that use these people of changed details: a new revision of their drafts, and an audit row in
 * each. Archived events keep what they published and are not told. An event that is being changed at this moment gets
 * its new revision from that change, and is not waited for.
 */
export async function tellOtherEvents(
  tx: Tx,
  actor: Actor,
  eventId: string,
  changed: readonly ChangedDetails[],
): Promise<void> {
  const byId = new Map(changed.map((change) => [change.personId, change]))
  if (byId.size === 0) return
  const uses = await tx.$queryRaw<{ id: string; eventId: string; personId: string }[]>`
    SELECT p.id, p."eventId", p."personId" FROM "Participation" p JOIN "Event" e ON e.id = p."eventId"
    WHERE p."personId" = ANY(${[...byId.keys()]}) AND e.id <> ${eventId} AND e."archivedAt" IS NULL ORDER BY p.id`
  if (uses.length === 0) return
  const eventIds = [...new Set(uses.map((use) => use.eventId))]
  await tx.$executeRaw`
    UPDATE "Event" SET "draftRevision" = "draftRevision" + 1
    WHERE id IN (SELECT id FROM "Event" WHERE id = ANY(${eventIds}) ORDER BY id FOR UPDATE SKIP LOCKED)`
  const records = uses.flatMap((use): AuditRecord[] => {
    const change = byId.get(use.personId)
    if (!change) return []
    const subject = { kind: "participation", id: use.id, title: change.name }
    return [{ eventId: use.eventId, action: "people.update", subject, before: change.before, after: change.after }]
  })
  for (const part of inParts(records)) await writeAudits(tx, actor, part)
}
