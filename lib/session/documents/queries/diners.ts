import { loadMealQuestionIds } from "@/lib/core/guest-list/queries/meals"
import { needsFrom } from "@/lib/core/people/rules/needs"
import { db } from "@/lib/platform/db"
import { dietBeyondDish } from "../rules/catering"
import { type DocumentInput, isSmallCard } from "../schema"
import type { Diner } from "../schema/dinner"
import type { PrintedRecord } from "../schema/printed"
import { loadDiners } from "./catering"

/** Today's meals and needs by participation id, for the marks on a session's papers. Callers check permissions. */
export async function loadMarkedDiners(eventId: string, meetingId: string): Promise<Map<string, Diner>> {
  const people = await loadDiners(eventId, meetingId)
  return new Map(
    people.map(({ id, meal, diet, wheelchair, accessNeeds }) => [
      id,
      {
        meal,
        hasDiet: dietBeyondDish(diet, meal).trim() !== "",
        usesWheelchair: wheelchair || needsFrom(accessNeeds).wheelchair,
      },
    ]),
  )
}

/** Today's honorifics by participation id, if this paper has them. Callers check permissions. */
export async function loadHonorifics(
  eventId: string,
  { kind, cards, titles }: DocumentInput,
): Promise<Map<string, string> | undefined> {
  const isStationery = kind === "poster" || kind === "table-cards" || (kind === "name-cards" && isSmallCard(cards))
  if (!isStationery || titles === "none") return undefined
  const rows = await db().participation.findMany({
    where: { eventId, honorific: { not: "" } },
    select: { id: true, honorific: true },
  })
  return new Map(rows.map(({ id, honorific }) => [id, honorific]))
}

/**
 * When each person last chose a dish for a session; empty if none of its prints has meal marks. The print log stores no
 * meals, so this is how an outdated mark is found. Callers check permissions.
 */
export async function loadMealChoiceTimes(
  eventId: string,
  meetingId: string,
  records: readonly PrintedRecord[],
): Promise<Map<string, Date>> {
  const times = new Map<string, Date>()
  if (!records.some(({ contents }) => contents?.choices.marks)) return times
  const answers = await db().questionAnswer.findMany({
    where: { questionId: { in: await loadMealQuestionIds(db(), eventId, meetingId) }, isWaiting: false },
    select: { participationId: true, chosenAt: true },
    orderBy: { chosenAt: "asc" },
  })
  for (const { participationId, chosenAt } of answers) times.set(participationId, chosenAt)
  return times
}
