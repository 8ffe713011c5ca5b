import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { eventIn, idsWhere } from "@/lib/core/events/queries/current"
import { wordsFor } from "@/lib/platform/messages"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { problemPage, workLabel } from "../rules"
import { loadOpenProblems } from "./problems"

/** The open problems of the events whose tasks the user plans. */
export const waiting: Waiting = async ({ actor, now, locale, events }) => {
  const eventIds = idsWhere(events, ({ membership }) => mayPlanTasks(actor, membership))
  if (eventIds.length === 0) return []
  const t = wordsFor(locale, "problems")
  return (await loadOpenProblems(eventIds, now)).map((problem): WaitingItem => {
    const { id, eventId, name, text } = problem
    return {
      code: "problem_reported",
      id,
      due: now,
      goesFirst: true,
      kind: t("kind"),
      sentence: t("reported", { name, work: workLabel(problem, eventIn(events, eventId).zone, locale) }),
      detail: text,
      href: `/events/${eventId}/${problemPage(problem)}`,
      button: t("answer"),
      marks: problemPage(problem),
      eventId,
    }
  })
}
