import { eventFor } from "@/lib/core/events/queries/access"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { loadQuestions, loadReplyForm } from "@/lib/core/guest-list/queries/questions"
import { valuesOf } from "@/lib/core/guest-list/rules/answers"
import { isExpected } from "@/lib/core/guest-list/rules/columns"
import { takesAnswers } from "@/lib/core/guest-list/rules/form"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import type { LinkPlace } from "../schema/link-place"

/** By place, what its unit may order. Orders end on the last day for replies, as everybody's do. Callers check permissions. */
export async function loadPlaceMeals(
  tx: Tx,
  eventId: string,
  places: readonly { readonly id: string; readonly diet: string }[],
  now: Date,
): Promise<Map<string, LinkPlace["meal"]>> {
  const event = (await eventFor(THE_PROGRAM, eventId, tx))?.event
  if (!event || !hasGuestList(event)) return new Map()
  const { isOpen, lastDay } = await loadReplyForm(tx, eventId)
  const questions = (await loadQuestions(tx, eventId)).filter(
    ({ kind, isAsked, options }) => kind === "MEAL" && isAsked && options.length > 0,
  )
  if ((!isOpen && questions.length === 0) || !takesAnswers({ isOpen: true, lastDay }, event, now)) return new Map()
  const diets = new Map(places.map(({ id, diet }) => [id, diet]))
  const diners = (await loadAttendees(tx, eventId, [...diets.keys()])).filter(({ reply }) => isExpected(reply))
  return new Map(
    diners.map((diner) => {
      const courses = questions.map(({ id, label, options }) => ({
        id,
        label,
        dishes: options.map((option) => ({ id: option.id, label: option.label })),
        chosen: options.find((option) => valuesOf(diner, id).includes(option.id))?.label ?? "",
      }))
      return [diner.id, { courses, hasDiet: Boolean(diets.get(diner.id)) }]
    }),
  )
}
