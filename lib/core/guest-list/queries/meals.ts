import { maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { loadQuestions } from "./questions"

/** The questions whose answers are served at a session. */
export const loadMealQuestionIds = async (tx: Tx, eventId: string, meetingId: string): Promise<string[]> =>
  (await loadQuestions(tx, eventId))
    .filter(({ kind, servedAt }) => kind === "MEAL" && (servedAt?.id ?? meetingId) === meetingId)
    .map(({ id }) => id)

/** The dishes that people have chosen for a session, by participation id. Several courses are one text. Callers check permissions. */
export async function loadMeals(tx: Tx, eventId: string, meetingId: string): Promise<Map<string, string>> {
  const ids = await loadMealQuestionIds(tx, eventId, meetingId)
  const rows = await tx.$queryRaw<{ id: string; meal: string }[]>`
    SELECT a."participationId" AS id, string_agg(o.label, ' + ' ORDER BY q.position, q.id) AS meal
    FROM "Question" q JOIN "QuestionAnswer" a ON a."questionId" = q.id JOIN "QuestionOption" o ON o.id = a."optionId"
    WHERE q.id = ANY(${ids}::text[]) AND NOT a."isWaiting" GROUP BY 1`
  return new Map(rows.map(({ id, meal }) => [id, meal]))
}

/** The same for a user; empty if they may not see the event's personal data. */
export async function mealsFor(actor: Actor, eventId: string, meetingId: string): Promise<Map<string, string>> {
  const access = await eventFor(actor, eventId)
  return access && maySeePersonalData(actor, access.membership) ? loadMeals(db(), eventId, meetingId) : new Map()
}
