import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { lockDraft } from "@/lib/core/events/store/draft"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { replaceHolderIn } from "@/lib/session/shifts/store/holders"
import { addInstructionIn } from "@/lib/session/shifts/store/shifts"
import { changedTask } from "@/lib/session/tasks/rules/task"
import { taskRecord } from "@/lib/session/tasks/schema"
import { resolveOwner } from "@/lib/session/tasks/store/owners"
import { openTasks, writeTasks } from "@/lib/session/tasks/store/write"
import { findProblem } from "../queries/problems"
import type { AnswerProblemInput, ProblemRow } from "../schema"
import { tellReporter } from "./tell"

/** Gives the reporter's part in a task, as its owner, backup or helper, to somebody else. */
async function handOnTask(
  { tx, actor, event, now }: Writing,
  { taskId, participationId: fromId }: ProblemRow,
  toId: string,
): Promise<Outcome<unknown>> {
  const open = await openTasks(tx, actor, event.id)
  if (!open.ok) return open
  const task = open.value.tasks.find(({ id }) => id === taskId)
  if (!task) return refuse({ code: "no_such_task" })
  const instead = <Id extends string | null>(id: Id): Id | string => (id === fromId ? toId : id)
  const people = {
    ownerId: instead(task.ownerId),
    backupId: instead(task.backupId),
    helperIds: task.helperIds.map(instead),
  }
  return writeTasks(open.value, actor, "task.hand_over", { put: [changedTask(task, people, now)], isUrgent: true })
}

/** Without `chosenId`, the reporter's place on a shift is left open. */
async function handOn(writing: Writing, problem: ProblemRow, chosenId: string): Promise<Outcome<unknown>> {
  const { shiftId, participationId: fromId } = problem
  const successor = await resolveOwner(writing.tx, writing.actor, writing.event.id, chosenId)
  if (!successor.ok) return successor
  if (successor.value === fromId) return refuse({ code: "handed_to_reporter" })
  return shiftId
    ? replaceHolderIn(writing, { shiftId, fromId, toId: successor.value || null })
    : handOnTask(writing, problem, successor.value)
}

async function keepAnswer(
  writing: Writing,
  { taskId, shiftId }: ProblemRow,
  answer: string,
): Promise<Outcome<unknown>> {
  if (shiftId) return addInstructionIn(writing, shiftId, answer)
  const { tx, actor, event, now } = writing
  const open = await openTasks(tx, actor, event.id)
  if (!open.ok) return open
  const task = open.value.tasks.find(({ id }) => id === taskId)
  if (!task) return refuse({ code: "no_such_task" })
  const field = taskRecord.shape.standard
  const standard = field.safeParse([task.standard, answer].filter(Boolean).join(" · "))
  if (!standard.success) return refuse({ code: "instructions_too_long", most: field.maxLength ?? 0 })
  return writeTasks(open.value, actor, "task.update", { put: [changedTask(task, { standard: standard.data }, now)] })
}

/**
 * Settles a problem with a sentence, by handing the work on, or both, and notifies the reporter.
 * Refusals: no_such_problem, problem_settled, answer_is_empty, handed_to_reporter, and those of changing a task or a shift.
 */
export const answerProblem = (
  actor: Actor,
  { eventId, problemId: id, answer, toId, takeOff, keep }: AnswerProblemInput,
  now: Date,
): Promise<Outcome<null>> =>
  inTransaction<Outcome<null>>(async (tx) => {
    const access = await lockDraft(tx, actor, eventId, "tasks")
    if (!access.ok) return access
    const writing = { tx, actor, event: access.value.event, now }
    const problem = await findProblem(tx, eventId, id, now)
    if (!problem) return refuse({ code: "no_such_problem" })
    if (!problem.isOpen) return refuse({ code: "problem_settled" })
    const leavesWork = toId !== "" || (takeOff && problem.shiftId !== null)
    if (!leavesWork && answer === "") return refuse({ code: "answer_is_empty" })
    const handed = leavesWork ? await handOn(writing, problem, toId) : accept(null)
    if (!handed.ok) return handed
    const kept = keep && answer !== "" ? await keepAnswer(writing, problem, answer) : accept(null)
    if (!kept.ok) return kept
    const data = { answer, answeredAt: now, answeredBy: actor.name }
    await tx.problem.update({ where: { id }, data })
    await writeAudit(tx, actor, {
      eventId,
      action: "problem.answer",
      subject: { kind: "problem", id, title: problem.title },
      after: { name: problem.name },
    })
    await tellReporter(writing, { ...problem, ...data, hasWork: !leavesWork })
    return accept(null)
  })
