import type { Addressees } from "@/lib/core/notices/store/tell-people"
import { linkActorId } from "@/lib/kernel/actor"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Tx } from "@/lib/platform/db"
import type { Recipients } from "../schema"

/** The names that are in `some` more often than in `all`. Ids will not do: a preview's new people get others when it is saved. */
function surplus(some: readonly string[], all: Iterable<string>): string[] {
  const counts = groupedBy([...all], (name) => name)
  return [...groupedBy(some, (name) => name)]
    .filter(([name, { length }]) => length > (counts.get(name)?.length ?? 0))
    .map(([name]) => name)
}

/** Whom a version has told in this transaction. Without an id, it was blocked. Callers check permissions. */
export async function loadRecipients(
  tx: Tx,
  eventId: string,
  versionId: string | null,
  { sent, toCall }: Addressees,
): Promise<Recipients> {
  const names = new Map([...sent, ...toCall])
  const all = fingerprint([...names.values()].sort().join())
  const ofPlan = await tx.$queryRaw<{ personId: string }[]>`
    SELECT place."personId" FROM "Notice" n JOIN "NoticeRecipient" r ON r."noticeId" = n.id
      JOIN "Participation" place ON place.id = r."participationId"
    WHERE n."versionId" = ${versionId} AND jsonb_path_exists(r.changes, '$[*] ? (@.code != "late_change")')`
  for (const { personId } of ofPlan) names.delete(personId)
  const { _max } = await tx.auditEntry.aggregate({ where: { eventId }, _max: { id: true } })
  return { all, beyondPlan: [...names.values()], auditId: String(_max.id ?? 0) }
}

/**
 * Whether replies account for all who are `told` otherwise than a preview has `shown`. Nothing else has changed the plan, so they
 * account for everybody whose own sessions differ. Anybody else must have replied themselves. Callers check permissions.
 */
export async function differsOnlyByReplies(
  tx: Tx,
  eventId: string,
  shown: Recipients,
  { beyondPlan }: Recipients,
  { sent, toCall }: Addressees,
): Promise<boolean> {
  const names = new Map([...sent, ...toCall]).values()
  const differing = [...surplus(beyondPlan, shown.beyondPlan), ...surplus(shown.beyondPlan, names)]
  if (differing.length === 0) return true
  const repliers = await tx.$queryRaw<{ name: string }[]>`
    SELECT DISTINCT "actorName" AS name FROM "AuditEntry"
    WHERE "eventId" = ${eventId} AND id > ${shown.auditId}::bigint AND starts_with("actorId", ${linkActorId("")})`
  const replied = new Set(repliers.map(({ name }) => name))
  return differing.every((name) => replied.has(name))
}
