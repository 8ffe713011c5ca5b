import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { STILL_TO_DO } from "@/lib/session/tasks/queries/tasks"
import { taskWorkerIn } from "@/lib/session/tasks/store/worker"
import { findProblem, loadOwnProblems } from "../queries/problems"
import { takesProblems } from "../rules"
import { PROBLEM_LIMITS, type ReportProblemInput } from "../schema"
import { tellOrganisers } from "./tell"

/** Whether somebody has this work, and it is still to do. Nobody has a shift of a rota that has not been sent. */
async function hasWork(
  tx: Tx,
  participationId: string,
  { eventId, taskId, shiftId }: ReportProblemInput,
  now: Date,
): Promise<boolean> {
  const own = { some: { participationId } }
  if (taskId) {
    const roles = [{ ownerId: participationId }, { backupId: participationId }, { helpers: own }]
    return (await tx.task.count({ where: { ...STILL_TO_DO, id: taskId, eventId, OR: roles } })) > 0
  }
  const shift = { id: shiftId, eventId, cancelled: false, endsAt: { gt: now }, holders: own }
  return (await tx.dutyShift.count({ where: { ...shift, event: { rota: { sentAt: { not: null } } } } })) > 0
}

/**
 * Records what keeps somebody from their task or shift, and notifies the organiser. The same sentence is recorded once while it
 * waits. Refusals: no_such_work, too_many_problems.
 */
export const reportProblem = (actor: Actor, input: ReportProblemInput, now: Date): Promise<Outcome<null>> =>
  inTransaction<Outcome<null>>(async (tx) => {
    const { eventId, taskId = null, shiftId = null, text } = input
    const worker = await taskWorkerIn(tx, actor, eventId)
    if (!worker.ok) return worker
    const { event, id: participationId } = worker.value
    if (!takesProblems(eventId) || !(await hasWork(tx, participationId, input, now)))
      return refuse({ code: "no_such_work" })
    const open = (await loadOwnProblems(participationId, now, tx)).filter(({ isOpen }) => isOpen)
    if (open.some((other) => other.taskId === taskId && other.shiftId === shiftId && other.text === text))
      return accept(null)
    if ((await tx.problem.count({ where: { participationId } })) >= PROBLEM_LIMITS.perPerson)
      return refuse({ code: "too_many_problems" })
    const { id } = await tx.problem.create({
      data: { eventId, taskId, shiftId, participationId, text, reportedAt: now },
    })
    const problem = await findProblem(tx, eventId, id, now)
    if (!problem) throw new Error("A problem that was just written is missing.")
    // The sentence may be about somebody's health, so the log does not have it.
    await writeAudit(tx, actor, {
      eventId,
      action: "problem.report",
      subject: { kind: "problem", id, title: problem.title },
      after: { name: problem.name },
    })
    await tellOrganisers({ tx, actor, event, now }, problem)
    return accept(null)
  })
