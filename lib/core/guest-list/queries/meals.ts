import type { Tx } from "@/lib/platform/db"

/** The dishes that people have chosen, by participation id. Several courses are one text. Callers check permissions. */
export async function loadMeals(tx: Tx, eventId: string): Promise<Map<string, string>> {
  const rows = await tx.$queryRaw<{ id: string; meal: string }[]>`
    SELECT a."participationId" AS id, string_agg(o.label, ' + ' ORDER BY q.position, q.id) AS meal
    FROM "Question" q JOIN "QuestionAnswer" a ON a."questionId" = q.id JOIN "QuestionOption" o ON o.id = a."optionId"
    WHERE q."eventId" = ${eventId} AND q.kind = 'MEAL' AND NOT a."isWaiting" GROUP BY 1`
  return new Map(rows.map(({ id, meal }) => [id, meal]))
}
