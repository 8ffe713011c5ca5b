import type { DelegateActor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import type { Change } from "../schema"
import { changesFormat } from "../schema/itinerary"

/** What one of a person's notices says has changed in their schedule. Empty for the first version and for other notices. */
export async function loadNoticeChanges(
  { participationId }: Pick<DelegateActor, "participationId">,
  recipientId: string,
): Promise<readonly Change[]> {
  const copy = await db().noticeRecipient.findFirst({
    where: { id: recipientId, participationId, notice: { version: { number: { gt: 1 } } } },
    select: { changes: true },
  })
  return copy ? changesFormat.open(copy.changes) : []
}

/** The changes that somebody's notices give, by the number of each version after `since`, oldest first. Callers check permissions. */
export async function loadNotifiedChanges(tx: Tx, participationId: string, since = 0): Promise<Map<number, Change[]>> {
  const copies = await tx.$queryRaw<{ number: number; changes: unknown }[]>`
    SELECT v.number, r.changes FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId" JOIN "PlanVersion" v ON v.id = n."versionId"
    WHERE r."participationId" = ${participationId} AND n.kind = 'PUBLISHED' AND v.number > ${since} ORDER BY v.number, r.id`
  const notified = new Map<number, Change[]>()
  for (const { number, changes } of copies)
    notified.set(number, [...(notified.get(number) ?? []), ...changesFormat.open(changes)])
  return notified
}
