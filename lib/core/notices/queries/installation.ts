import type { PresenceFacts } from "@/lib/core/presence/facts"
import type { Tx } from "@/lib/platform/db"
import type { CopyRows, KnownOfNotices } from "../facts"

/** The ids of the refused answers whose person has been sent or told a decision since. Callers check permissions. */
async function loadRefusalsSent(tx: Tx, { answers }: PresenceFacts): Promise<string[]> {
  const refused = answers.filter(({ decision }) => decision === "REFUSED").map(({ id }) => id)
  if (refused.length === 0) return []
  const sent = await tx.$queryRaw<{ id: string }[]>`
    SELECT id FROM "Presence" answer WHERE id = ANY(${refused}) AND EXISTS (SELECT FROM "OutboxMessage"
      WHERE kind = 'decision' AND payload->>'pageOf' = answer."participationId" AND "sentAt" >= answer."decidedAt"
      UNION ALL SELECT FROM "HandMessage" WHERE kind = 'decision' AND "participationId" = answer."participationId"
        AND "createdAt" >= answer."decidedAt" AND "toldAt" IS NOT NULL)`
  return sent.map(({ id }) => id)
}

type Rows = CopyRows & { readonly Participation: readonly { readonly id: string }[] }

/** The people without a notice who know a published schedule, as from the mail that confirms a registration. */
async function loadInformed(tx: Tx, { Participation, NoticeRecipient }: Rows): Promise<string[]> {
  const sentTo = new Set(NoticeRecipient.map(({ participationId }) => participationId))
  const ids = Participation.map(({ id }) => id).filter((id) => !sentTo.has(id))
  if (sentTo.size === 0 || ids.length === 0) return []
  const links = await tx.$queryRaw<{ id: string }[]>`
    SELECT "participationId" AS id FROM "PersonalLink" WHERE "participationId" = ANY(${ids}) AND "seenVersion" > 0`
  return links.map(({ id }) => id)
}

/** Callers check permissions. */
export const installation = async (tx: Tx, earlier: PresenceFacts, rows: Rows): Promise<KnownOfNotices> => ({
  refusalsSent: await loadRefusalsSent(tx, earlier),
  informed: await loadInformed(tx, rows),
})
