import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"

/** The `LiveAnswers` of an event, or of some of its people, as JSON. Equal answers give the same text. */
export async function loadLiveAnswers(tx: Tx, eventId: string, ids?: readonly string[]): Promise<string> {
  const among = (column: Prisma.Sql): Prisma.Sql =>
    ids ? Prisma.sql`AND ${column} = ANY(${[...ids]}::text[])` : Prisma.empty
  const [row] = await tx.$queryRaw<{ answers: string }[]>`
    SELECT json_build_object(
      'chosen', (SELECT coalesce(json_object_agg("optionId", ids ORDER BY "optionId"), '{}') FROM (
        SELECT "optionId", array_agg("participationId" ORDER BY "participationId" COLLATE "C") AS ids
        FROM "Question" question JOIN "QuestionAnswer" answer ON answer."questionId" = question.id
        WHERE question."eventId" = ${eventId} AND question.kind IN ('CHOICE', 'MULTIPLE', 'YES_NO') AND NOT "isWaiting"
          ${among(Prisma.sql`"participationId"`)} GROUP BY 1) chosen),
      'absent', (SELECT coalesce(json_object_agg(day, ids ORDER BY day), '{}') FROM (
        SELECT day, array_agg(place.id ORDER BY place.id COLLATE "C") AS ids
        FROM "Participation" place LEFT JOIN "Participation" principal ON principal.id = place."standsForId",
          unnest(coalesce(principal."absentDays", place."absentDays")) AS day
        WHERE place."eventId" = ${eventId} ${among(Prisma.sql`place.id`)} GROUP BY 1) absent))::text AS answers`
  return row?.answers ?? '{"chosen":{},"absent":{}}'
}
