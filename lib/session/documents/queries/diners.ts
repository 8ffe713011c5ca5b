import { loadMealQuestionIds, loadMeals } from "@/lib/core/guest-list/queries/meals"
import { listedPeople } from "@/lib/core/people/queries/participants"
import { needsFrom } from "@/lib/core/people/rules/needs"
import type { ListedPerson } from "@/lib/core/people/schema"
import { db, type Tx } from "@/lib/platform/db"
import { dietBeyondDish } from "../rules/catering"
import type { Diner } from "../schema/dinner"

export type People = readonly (ListedPerson & { readonly meal?: string })[]

/** The people of an event with their needs, and with the dish that they have chosen for a session. Callers check permissions. */
export async function loadDiners(eventId: string, meetingId: string, tx: Tx = db()): Promise<People> {
  const meals = await loadMeals(tx, eventId, meetingId)
  return (await listedPeople(eventId, tx)).map((person) => Object.assign(person, { meal: meals.get(person.id) }))
}

/** Today's meals and needs by participation id, for the marks on a session's papers. Callers check permissions. */
export async function loadMarkedDiners(eventId: string, meetingId: string, tx: Tx): Promise<Map<string, Diner>> {
  const people = await loadDiners(eventId, meetingId, tx)
  const questionIds = await loadMealQuestionIds(tx, eventId, meetingId)
  const times = await tx.$queryRaw<{ id: string; at: Date }[]>`
    SELECT id, max(at) AS at FROM (
      SELECT "participationId" AS id, "chosenAt" AS at FROM "QuestionAnswer" WHERE "questionId" = ANY(${questionIds}::text[])
      UNION ALL SELECT place.id, "givenAt" FROM "AnswerOrigin" origin JOIN "Participation" place ON place.id = origin."participationId"
      WHERE place."eventId" = ${eventId} AND part = 'diet' AND "givenAt" IS NOT NULL) given GROUP BY id`
  const givenAt = new Map(times.map(({ id, at }) => [id, at]))
  return new Map(
    people.map(({ id, meal, diet, wheelchair, accessNeeds }) => [
      id,
      {
        meal,
        hasDiet: dietBeyondDish(diet, meal).trim() !== "",
        usesWheelchair: wheelchair || needsFrom(accessNeeds).wheelchair,
        givenAt: givenAt.get(id),
      },
    ]),
  )
}

/** Today's honorifics by participation id. Callers check permissions. */
export async function loadHonorifics(eventId: string, tx: Tx): Promise<Map<string, string>> {
  const rows = await tx.participation.findMany({
    where: { eventId, honorific: { not: "" } },
    select: { id: true, honorific: true },
    orderBy: { id: "asc" },
  })
  return new Map(rows.map(({ id, honorific }) => [id, honorific]))
}
