import { writeAudit, writeAudits } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { askAboutAddressees } from "@/lib/core/notices/store/ask-addressees"
import { collectAddressees } from "@/lib/core/notices/store/tell-people"
import { rowOf, valuesIn } from "@/lib/core/undo-steps/rules/rows"
import { stepWords } from "@/lib/core/undo-steps/schema"
import type { KeptRow } from "@/lib/core/undo-steps/schema/removed"
import { IMPORTED_FILE, type NotedStep, type RowChange, rowsFormat } from "@/lib/core/undo-steps/schema/rows"
import { askAboutImport } from "@/lib/core/undo-steps/store/ask-import"
import { noteRows, takeRows } from "@/lib/core/undo-steps/store/keep-step"
import { reverseRows } from "@/lib/core/undo-steps/store/reverse-rows"
import type { Reverse, RowSteps } from "@/lib/core/undo-steps/store/turn"
import { unchangedPart } from "@/lib/core/undo-steps/store/unchanged-part"
import type { Prisma, Step } from "@/lib/generated/prisma/client"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { beforeCommit, type Tx } from "@/lib/platform/db"
import { watchTasks } from "@/lib/session/tasks/store/tell"
import { attempt } from "@/lib/workflows/publishing/store/carry-out"
import { rowStepsOf } from "../queries/row-steps"
import { type Asking, type Blocker, entryAbout, isInTheWay, stepFoundByTrial, touchingStep } from "./blocker"

/** The log gets each edit of the step again, the other way round for an undo. So a form that was open meanwhile notices it. */
async function auditTurn(
  { tx, actor }: Writing<UserActor>,
  { entries, subject }: NotedStep,
  eventId: string | null,
  redo: boolean,
): Promise<void> {
  const action = redo ? "step.redo" : "step.undo"
  const made = await tx.auditEntry.findMany({ where: { id: { in: entries }, erased: null }, orderBy: { id: "asc" } })
  const edits = made
    .filter(({ before, after }) => before !== null && after !== null)
    .map((entry) => ({
      action,
      eventId: entry.eventId,
      subject: { kind: entry.subjectKind, id: entry.subjectId, title: entry.subjectTitle },
      before: (redo ? entry.before : entry.after) as Prisma.InputJsonValue,
      after: (redo ? entry.after : entry.before) as Prisma.InputJsonValue,
    }))
  await (edits.length > 0 ? writeAudits(tx, actor, edits) : writeAudit(tx, actor, { action, eventId, subject }))
}

/** What nobody has changed since an import. The user is first told what goes and what stays. */
async function partToUndo(tx: Tx, all: readonly RowChange[], steps: RowSteps): Promise<readonly RowChange[]> {
  const { changes, left } = await unchangedPart(tx, all, steps.rules)
  askAboutImport(tx, left, !steps.keepsImported)
  return changes
}

/** Has the step's noun turn it. `changed` gets the rows that are no longer as the step left them. */
async function turnByNoun(turning: Writing<UserActor>, step: Step, changed: KeptRow[] = []): Promise<Outcome<unknown>> {
  const { rows, subject, entries } = rowsFormat.open(step.data)
  const rowSteps = rowStepsOf(step.area)
  if (!rows || !rowSteps) return refuse({ code: "step_final" })
  const isUndoOfImport = step.undoneAt === null && subject.kind === IMPORTED_FILE
  const reverse: Reverse = async (given = rows) => {
    const changes = isUndoOfImport ? await partToUndo(turning.tx, given, rowSteps) : given
    const result = await reverseRows(turning.tx, changes, rowSteps.rules)
    if (result === "done")
      return accept(changes.map(({ table, was, becomes }) => ({ table, was: becomes, becomes: was })))
    if (result === "blocked") return refuse({ code: "step_blocked" })
    changed.push(...result.changed)
    return refuse({ code: "changed_since", ...subject })
  }
  const origin = { byId: step.byId, at: step.at, action: stepWords.parse(step.words).action, entries }
  return rowSteps.turn(turning, reverse, rows, origin)
}

/** Adds to a refusal which change is in the way, where that can be found. */
async function withBlocker(
  asking: Asking,
  { rules }: RowSteps,
  step: Step,
  refusal: Refusal,
  changed: readonly KeptRow[],
): Promise<Refusal> {
  const byStep = async (): Promise<Blocker | null> =>
    (await touchingStep(asking, step, "all")) ?? stepFoundByTrial(asking, step, (other) => turnByNoun(asking, other))
  if (refusal.code !== "changed_since") return { ...refusal, what: "other", ...(await byStep()) }
  const rows = changed.length > 0 ? changed : (rowsFormat.open(step.data).rows ?? []).map(rowOf)
  const blocker = (await byStep()) ?? (await entryAbout(asking, step, rows, rules))
  return blocker ? { code: "step_overtaken", ...blocker } : refusal
}

/**
 * Turns a step that is a list of changed rows, and keeps what that has changed as the way back. When anybody has to be told, the user
 * is asked first. Refusals: step_final, step_overtaken, changed_since, step_blocked, and those of the noun.
 */
export async function turnRows(
  asking: Asking,
  rowSteps: RowSteps,
  step: Step,
  redo: boolean,
): Promise<Outcome<{ toCall: string[] }>> {
  const { tx, event } = asking
  const noted = rowsFormat.open(step.data)
  const later = noted.subject.kind === IMPORTED_FILE ? null : await touchingStep(asking, step, "own")
  if (later) return refuse({ code: "step_overtaken", ...later })
  const addressees = collectAddressees(tx)
  const rows = noted.rows ?? []
  const taskIds = new Set([...valuesIn(rows, "Task", "id"), ...valuesIn(rows, "TaskHelper", "taskId")])
  const tasks = await watchTasks(asking, { ids: [...taskIds] })
  await noteRows(tx)
  const changed: KeptRow[] = []
  const turned = await attempt(tx, () => turnByNoun(asking, step, changed))
  if (!turned.ok)
    return isInTheWay(turned.refusal)
      ? refuse(await withBlocker(asking, rowSteps, step, turned.refusal, changed))
      : turned
  const data = rowsFormat.freeze({ ...noted, rows: (await takeRows(tx, rowSteps.rules)).rows })
  await tx.$executeRaw`UPDATE "Step" SET data = ${JSON.stringify(data)}::jsonb WHERE id = ${step.id}`
  await tasks.tell()
  await auditTurn(asking, noted, rowSteps.of === "event" ? event.id : null, redo)
  // What follows from the rows may tell more people.
  beforeCommit(tx, async () => {
    askAboutAddressees(tx, addressees)
    return accept(null)
  })
  return accept({ toCall: [...addressees.toCall.values()] })
}
