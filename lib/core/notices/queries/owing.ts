import { TAKEN_OFF } from "@/lib/core/people/queries/taken-off"
import { isOpen, type Standing } from "@/lib/core/presence/rules/answer"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, type Tx } from "@/lib/platform/db"

type Receipt = { readonly participationId: string; readonly name: string; readonly standing: Standing }

/**
 * The receipts of those who owe a reply to a notice (null: the published plan). A unit answers for its places at a small meeting, unless
 * the notice asks a question of its own. It is listed once, with its number of `owedNames`, which is 0 for a person. Callers check permissions.
 */
export async function loadOwing<Row extends Receipt>(
  eventId: string,
  noticeId: string | null,
  receipts: readonly Row[],
  tx: Tx = db(),
): Promise<(Row & { readonly owedNames: number })[]> {
  const event = { kind: "meeting", notices: { none: { id: noticeId ?? "", asksAbout: "NOTICE" as const } } }
  const places = await tx.participation.findMany({
    where: { eventId, event, forUnit: { not: "" }, NOT: TAKEN_OFF },
    select: { id: true, person: { select: { isPlaceholder: true } } },
  })
  const isUnnamed = new Map(places.map(({ id, person }) => [id, person.isPlaceholder]))
  // A unit that has only said that it comes still owes the name. A place without a name bears its unit's.
  const owing = receipts.filter(({ participationId: id, standing }) =>
    isUnnamed.has(id) ? isUnnamed.get(id) && (isOpen(standing) || standing === "attends") : isOpen(standing),
  )
  const groups = groupedBy(owing, ({ participationId: id, name }) => (isUnnamed.has(id) ? name : id))
  return [...groups.values()].map((rows) => {
    const first = rows[0] as Row
    return { ...first, owedNames: isUnnamed.has(first.participationId) ? rows.length : 0 }
  })
}

/** The participation ids of those whose first notice is still in the outbox. Callers check permissions. */
export async function loadUnsentIds(eventId: string): Promise<string[]> {
  const rows = await db().$queryRaw<{ id: string }[]>`
    SELECT DISTINCT payload->>'pageOf' AS id FROM "OutboxMessage"
    WHERE payload->>'eventId' = ${eventId} AND kind = 'notice' AND channel <> 'robot' AND "sentAt" IS NULL AND "failedAt" IS NULL
      AND NOT EXISTS (SELECT FROM "NoticeRecipient" WHERE "participationId" = payload->>'pageOf' AND coalesce("mailedAt", "readAt") IS NOT NULL)`
  return rows.map(({ id }) => id)
}
