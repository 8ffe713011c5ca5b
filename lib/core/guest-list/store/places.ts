import { groupedBy } from "@/lib/kernel/grouped"
import type { Tx } from "@/lib/platform/db"
import { NEEDS_NO_PLACE } from "../queries/attendees"
import { givePlaces } from "../rules/waiting-list"
import type { Touched } from "../schema"

type Row = { id: string; optionId: string; places: number | null; isWaiting: boolean; isAway: boolean }

/** Holds these options, and those that these people have chosen, to their limits. The caller has locked the event. */
export async function settlePlaces(tx: Tx, { optionIds, participationIds, newAnswerIds }: Touched): Promise<void> {
  const rows = await tx.$queryRaw<Row[]>`
    SELECT a.id, a."optionId", o.places, a."isWaiting",
      (place."listedUntil" IS NOT NULL OR ${NEEDS_NO_PLACE}) AS "isAway"
    FROM "QuestionOption" o JOIN "QuestionAnswer" a ON a."optionId" = o.id JOIN "Participation" place ON place.id = a."participationId"
    WHERE o.id IN (SELECT unnest(${[...optionIds]}::text[])
        UNION SELECT "optionId" FROM "QuestionAnswer" WHERE "participationId" = ANY(${[...participationIds]}::text[]))
      AND (o.places IS NOT NULL OR a."isWaiting")
    ORDER BY a."chosenAt", a.id`
  const fresh = new Set(newAnswerIds)
  const turned = [...groupedBy(rows, ({ optionId }) => optionId).values()].flatMap((claims) => {
    const placed = givePlaces(
      claims.map((claim) => ({ ...claim, isNew: fresh.has(claim.id) })),
      claims[0]?.places ?? null,
    )
    return claims.filter(({ id, isWaiting }) => isWaiting === placed.has(id)).map(({ id }) => id)
  })
  if (turned.length > 0)
    await tx.$executeRaw`UPDATE "QuestionAnswer" SET "isWaiting" = NOT "isWaiting" WHERE id = ANY(${turned}::text[])`
}
