import type { Writing } from "@/lib/core/contracts/change"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { lockDraft } from "@/lib/core/events/store/draft"
import { lockForDay } from "@/lib/core/events/store/lock"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { laterStep } from "@/lib/core/undo-steps/queries/later"
import { undoableFor } from "@/lib/core/undo-steps/queries/undoable"
import { rightFor } from "@/lib/core/undo-steps/rules/rights"
import { PLAN_AREAS, type PlanArea, type StepArea, stepWords } from "@/lib/core/undo-steps/schema"
import { type RemovedRows, removedBy } from "@/lib/core/undo-steps/schema/removed"
import { isOfImport } from "@/lib/core/undo-steps/store/ask-import"
import { keepNoSteps } from "@/lib/core/undo-steps/store/record"
import { takeRemoved } from "@/lib/core/undo-steps/store/remove-rows"
import { missingRows } from "@/lib/core/undo-steps/store/restore-rows"
import type { RowSteps, StoredStep } from "@/lib/core/undo-steps/store/turn"
import { THE_PROGRAM, type UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { askAs } from "@/lib/platform/editing"
import { AFTER_RESTORE } from "@/lib/workflows/nouns/answers/after-restore"
import { TURNS } from "@/lib/workflows/nouns/answers/turn"
import { rowStepsOf } from "../queries/row-steps"
import type { Turned, UndoOrRedoInput } from "../schema"
import { turnRows } from "./turn-rows"

/** Lets every noun look at what has come back. Returns the tables in which something has not. */
async function missingAfter(tx: Tx, removed: RemovedRows): Promise<string[]> {
  for (const afterRestore of Object.values(AFTER_RESTORE)) await afterRestore(tx, removed)
  return missingRows(tx, removed)
}

/** What has come back need not be kept, and what went instead must be. */
const keepRemoved = (tx: Tx, id: bigint): Promise<number> => tx.$executeRaw`
  UPDATE "Step" SET data = (data - 'removed') || ${JSON.stringify({ removed: takeRemoved(tx) })}::jsonb WHERE id = ${id}`

/**
 * Takes one step back, or makes it again: exactly the step that is named, whole or not at all, in one transaction, by the stores
 * that made it. Refuses `step_overtaken` with the later change when the same has been changed since, `step_turned_already` when
 * somebody was faster (or a key was pressed twice), `rows_cannot_return` with the tables of removed rows whose place is taken or
 * gone (unless asked to go on `anyway`), and whatever the change itself could be refused for.
 */
export const undoOrRedo = (
  actor: UserActor,
  input: UndoOrRedoInput,
  locale: Locale = officeLocale(),
): Promise<Outcome<Turned>> => ledgerTransaction((tx) => turnIn(tx, actor, input, locale))

type Opened = { readonly event: EventHead; readonly area: StepArea; readonly rowSteps?: RowSteps }

/** Checks the right to turn a step, and locks its event, or in the office the step. */
async function openStep(tx: Tx, actor: UserActor, eventId: string, id: bigint): Promise<Outcome<Opened>> {
  const known = await tx.step.findFirst({ where: { id, eventId }, select: { area: true, byId: true, words: true } })
  // A part of the plan has steps of rows too: its imports.
  const rowSteps = known && stepWords.parse(known.words).code === "rows" ? rowStepsOf(known.area) : undefined
  const access = await eventFor(rowSteps?.of === "office" ? THE_PROGRAM : actor, eventId, tx)
  if (!access) return refuse({ code: "no_such_event" })
  const { event } = access
  if (!rowSteps) {
    const area = PLAN_AREAS.find((name) => name === known?.area)
    if (!area) return refuse({ code: "no_such_step" })
    const locked = await lockDraft(tx, actor, eventId, rightFor(area))
    return locked.ok ? accept({ event, area }) : locked
  }
  const reach = await rowSteps.reach(actor, access.membership, tx)
  if (reach === "none" || (reach !== "all" && known?.byId !== actor.id)) return refuse({ code: "no_such_step" })
  const opened = accept({ event, area: rowSteps.rules.area, rowSteps })
  if (rowSteps.of === "office") {
    await tx.$queryRaw`SELECT 1 FROM "Step" WHERE id = ${id} FOR UPDATE`
    return opened
  }
  const locked = await lockForDay(tx, actor, eventId, () => true)
  return locked.ok ? opened : locked
}

async function turnPlan(
  turning: Writing<UserActor>,
  area: PlanArea,
  step: Omit<StoredStep, "removed">,
  { redo, anyway }: UndoOrRedoInput,
): Promise<Outcome<object>> {
  const { tx, actor, event } = turning
  const later = isOfImport(step.data) ? null : await laterStep(step, event.zone, tx)
  if (later) return refuse(later)
  keepNoSteps(tx)
  const removed = removedBy(step.data)
  const turned = await TURNS[area](tx, actor, { ...step, removed }, redo, event.zone)
  if (!turned.ok) return turned
  const tables = await missingAfter(tx, removed)
  if (tables.length > 0 && !anyway) return refuse({ code: "rows_cannot_return", tables })
  await keepRemoved(tx, step.id)
  return turned
}

async function turnIn(tx: Tx, actor: UserActor, input: UndoOrRedoInput, locale: Locale): Promise<Outcome<Turned>> {
  const id = BigInt(input.stepId)
  const opened = await openStep(tx, actor, input.eventId, id)
  if (!opened.ok) return opened
  const { event, area, rowSteps } = opened.value
  // Read under the lock: somebody may have been faster.
  const step = await tx.step.findUnique({ where: { id } })
  if (!step) return refuse({ code: "no_such_step" })
  if ((step.undoneAt !== null) !== input.redo) return refuse({ code: "step_turned_already" })
  askAs(tx, input.redo ? "redo" : "undo")
  const turning = { tx, actor, event, now: clock.now() }
  const turned = await (rowSteps
    ? turnRows({ ...turning, locale }, rowSteps, step, input.redo)
    : turnPlan(turning, area as PlanArea, step, input))
  if (!turned.ok) return turned
  const undone = { undoneAt: clock.now(), undoneById: actor.id, undoneByName: actor.name }
  await tx.step.update({
    where: { id },
    data: input.redo ? { undoneAt: null, undoneById: null, undoneByName: null } : undone,
    select: { id: true },
  })
  const place = { eventId: input.eventId, area, planId: step.planId }
  return accept({ area, now: await undoableFor(actor, place, tx), revisions: {}, seats: null, ...turned.value })
}
