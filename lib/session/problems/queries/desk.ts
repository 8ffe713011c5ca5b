import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { loadRotaFacts } from "@/lib/session/shifts/queries/rota"
import { findConflict, hasHolder, minutesWorked } from "@/lib/session/shifts/rules/conflicts"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { staffChoices } from "@/lib/session/tasks/queries/staff"
import { problemPage } from "../rules"
import type { ProblemRow } from "../schema"
import { loadAnsweredProblems, loadOpenProblems } from "./problems"

/** So many free helpers are offered for a shift. */
const OFFERED = 8

type DeskProblem = ProblemRow & { readonly free: readonly Candidate[] }

/** Adds the helpers who could take each shift, beginning with those who work least. */
async function withFreeHelpers(event: EventHead, problems: readonly ProblemRow[]): Promise<DeskProblem[]> {
  if (problems.every(({ shiftId }) => shiftId === null)) return problems.map((problem) => ({ ...problem, free: [] }))
  const facts = await loadRotaFacts(event, db())
  const { nameOf } = await staffChoices(event.id, facts.helperIds)
  const helperIds = facts.helperIds.toSorted((a, b) => minutesWorked(facts, a) - minutesWorked(facts, b))
  return problems.map((problem) => {
    const shift = facts.shifts.find(({ id }) => id === problem.shiftId)
    const freeIds = helperIds.filter((id) => shift && !hasHolder(shift, id) && !findConflict(facts, id, shift))
    return { ...problem, free: freeIds.slice(0, OFFERED).map((id) => ({ id, name: nameOf(id) })) }
  })
}

/** The open and the answered problems of an event's tasks or shifts. Null for somebody who may not answer them. */
export async function loadProblemDesk(
  actor: Actor,
  eventId: string,
  page: ReturnType<typeof problemPage>,
  now: Date,
): Promise<{ event: EventHead; problems: DeskProblem[]; answered: ProblemRow[] } | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayPlanTasks(actor, access.membership)) return null
  const open = (await loadOpenProblems([eventId], now)).filter((problem) => problemPage(problem) === page)
  const answered = (await loadAnsweredProblems(eventId, now)).filter((problem) => problemPage(problem) === page)
  return { event: access.event, problems: await withFreeHelpers(access.event, open), answered }
}
