import type { Tx } from "@/lib/platform/db"

/** `eventId`: for a key that is unique only within its event. */
type KnownFact = { readonly eventId?: string; readonly personId: string; readonly part: string; readonly key: string }

/** These people knew these facts as they stood at `at`, by their own act. A message that has no others counts as confirmed. */
export async function markKnown(tx: Tx, facts: readonly KnownFact[], at: Date): Promise<void> {
  if (facts.length === 0) return
  await tx.$executeRaw`
    WITH closed AS (
      UPDATE "HeardFact" stored SET "toldAt" = ${at}, how = 'receipt'
      FROM json_to_recordset(${JSON.stringify(facts)}::json) AS fact("eventId" text, "personId" text, part text, key text)
        JOIN "Participation" place ON place."personId" = fact."personId" AND place."eventId" = coalesce(fact."eventId", place."eventId")
      WHERE (stored."participationId", stored.part, stored.key) = (place.id, fact.part, fact.key)
        AND stored."toldAt" IS NULL AND stored."createdAt" <= ${at}
      RETURNING stored.id, stored."participationId", stored.round)
    UPDATE "HandMessage" m SET "toldAt" = ${at}, how = 'receipt'
    WHERE m."toldAt" IS NULL AND (m."participationId", m.round) IN (SELECT "participationId", round FROM closed)
      AND NOT EXISTS (SELECT FROM "HeardFact" other WHERE (other."participationId", other.round) = (m."participationId", m.round)
        AND other."toldAt" IS NULL AND other.id NOT IN (SELECT id FROM closed))`
}

/** Earlier messages hold what the readers of `round` really heard of its facts, so they must not lapse before it. */
export const prolongEarlier = (tx: Tx, round: string, now: Date): Promise<number> =>
  tx.$executeRaw`
    UPDATE "HandMessage" m SET words = m.words || jsonb_build_object('until', later.words->'until')
    FROM "HandMessage" later
    WHERE later.round = ${round} AND m."participationId" = later."participationId" AND m."toldAt" IS NULL
      AND m.words->'until' < later.words->'until' AND to_timestamp(60 * (m.words->>'until')::float8) > ${now}
      AND EXISTS (SELECT FROM "HeardFact" a JOIN "HeardFact" b USING ("participationId", part, key)
        WHERE a."participationId" = m."participationId" AND a.round = m.round AND b.round = later.round)`
