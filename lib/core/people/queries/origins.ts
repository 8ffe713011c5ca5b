import type { Tx } from "@/lib/platform/db"
import { ANSWER_SOURCES, type AnswerRef, type EnteredAnswers, type Origin } from "../schema/origins"

/** The answers of an event's people that no file gave. Callers check permissions. */
export async function loadEnteredAnswers(tx: Tx, eventId: string): Promise<EnteredAnswers> {
  const rows = await tx.$queryRaw<(AnswerRef & Origin)[]>`
    SELECT place.id, coalesce(origin.part, origin."questionId") AS key, origin.source,
      coalesce(to_char(origin."givenAt" AT TIME ZONE e.zone, 'YYYY-MM-DD'), '') AS day
    FROM "AnswerOrigin" origin JOIN "Participation" place ON place.id = origin."participationId" JOIN "Event" e ON e.id = place."eventId"
    WHERE e.id = ${eventId} AND origin.source <> 'FILE' ORDER BY array_position(${[...ANSWER_SOURCES]}::text[], origin.source)`
  const entered = new Map<string, Record<string, Origin>>()
  for (const { id, key, ...origin } of rows) entered.set(id, { ...entered.get(id), [key]: origin })
  return entered
}

/** By participation id, the keys of the answers that a file has given. Callers check permissions. */
export async function loadFiledAnswers(tx: Tx, eventId: string): Promise<Map<string, string[]>> {
  const rows = await tx.$queryRaw<{ id: string; keys: string[] }[]>`
    SELECT place.id, array_agg(coalesce(origin.part, origin."questionId")) AS keys
    FROM "AnswerOrigin" origin JOIN "Participation" place ON place.id = origin."participationId"
    WHERE place."eventId" = ${eventId} AND origin.source = 'FILE' GROUP BY 1`
  return new Map(rows.map(({ id, keys }) => [id, keys]))
}
