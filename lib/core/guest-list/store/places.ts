import { Prisma } from "@/lib/generated/prisma/client"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { NEEDS_NO_PLACE } from "../queries/attendees"
import { type Claim, settleClaims } from "../rules/waiting-list"
import type { Touched } from "../schema"

/** SQL: a session of the answer `a`, or of the one that it replaces, has begun. */
const hasBegun = (now: Date): Prisma.Sql => Prisma.sql`EXISTS (
  SELECT FROM "QuestionAnswer" own JOIN "MeetingScope" scope USING ("optionId") JOIN "Meeting" m ON m.id = scope."meetingId"
  WHERE own.id IN (a.id, a."replacesId") AND m."startsAt" <= ${now})`

/**
 * Holds these options, and those that these people have chosen, to their limits. An exchange frees a place in another option, so
 * whole questions are settled. The caller has locked the event.
 */
export async function settlePlaces(tx: Tx, { optionIds, participationIds, newAnswerIds }: Touched): Promise<void> {
  const rows = await tx.$queryRaw<Omit<Claim, "isNew">[]>`
    SELECT a.id, a."optionId", o.places, a."isWaiting", a."replacesId",
      (place."listedUntil" IS NOT NULL OR ${NEEDS_NO_PLACE}) AS "isAway",
      CASE WHEN a."replacesId" IS NULL THEN false ELSE ${hasBegun(clock.now())} END AS "isLate"
    FROM "QuestionOption" o JOIN "QuestionAnswer" a ON a."optionId" = o.id JOIN "Participation" place ON place.id = a."participationId"
    WHERE o."questionId" IN (SELECT "questionId" FROM "QuestionOption" WHERE id = ANY(${[...optionIds]}::text[])
        UNION SELECT "questionId" FROM "QuestionAnswer" WHERE "participationId" = ANY(${[...participationIds]}::text[]))
      AND (o.places IS NOT NULL OR a."isWaiting")
    ORDER BY a."chosenAt", a.id`
  const fresh = new Set(newAnswerIds)
  const { placed, released } = settleClaims(rows.map((row) => ({ ...row, isNew: fresh.has(row.id) })))
  const turned = rows
    .filter(({ id, isWaiting }) => !released.has(id) && isWaiting === placed.has(id))
    .map(({ id }) => id)
  if (released.size > 0) await tx.questionAnswer.deleteMany({ where: { id: { in: [...released] } } })
  if (turned.length > 0)
    await tx.$executeRaw`UPDATE "QuestionAnswer" SET "isWaiting" = NOT "isWaiting" WHERE id = ANY(${turned}::text[])`
}
