import { subDays } from "date-fns"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime, periodLabel, type Zone } from "@/lib/kernel/zoned"
import type { ProblemRow, ProblemWork } from "./schema"

/** Days for which the answer about work that was handed on stays on the reporter's list. */
const KEPT_FOR = 14

/** The office's own tasks belong to no event, so no organiser would see their problems. */
export const takesProblems = (eventId: string): boolean => eventId !== OFFICE_ID

/** True for a recent answer that has no task or shift to stand with, because that is no longer the reporter's. */
export const isAboutLostWork = ({ hasWork, answeredAt }: ProblemRow, now: Date): boolean =>
  !hasWork && answeredAt !== null && answeredAt > subDays(now, KEPT_FOR)

export const isAbout = (problem: ProblemRow, work: ProblemWork): boolean =>
  "taskId" in work ? problem.taskId === work.taskId : problem.shiftId === work.shiftId

/** The page of the event on which a problem is answered. */
export const problemPage = ({ taskId }: Pick<ProblemRow, "taskId">): "tasks" | "shifts" => (taskId ? "tasks" : "shifts")

/** The work with its deadline or its hours. */
export function workLabel({ title, at, until }: ProblemRow, zone: Zone, locale: Locale): string {
  if (!at) return title
  return `${title} · ${until ? periodLabel(at, until, zone, locale) : dayAndTime(at, zone, locale)}`
}
