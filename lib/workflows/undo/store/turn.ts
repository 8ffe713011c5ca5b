import { eventFor } from "@/lib/core/events/queries/access"
import { lockDraft } from "@/lib/core/events/store/draft"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { laterStep } from "@/lib/core/undo-steps/queries/later"
import { undoableFor } from "@/lib/core/undo-steps/queries/undoable"
import { STEP_AREAS } from "@/lib/core/undo-steps/schema"
import { type RemovedRows, removedBy } from "@/lib/core/undo-steps/schema/removed"
import { keepNoSteps } from "@/lib/core/undo-steps/store/record"
import { takeRemoved } from "@/lib/core/undo-steps/store/remove-rows"
import { missingRows } from "@/lib/core/undo-steps/store/restore-rows"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { AFTER_RESTORE } from "@/lib/workflows/nouns/answers/after-restore"
import { TURNS } from "@/lib/workflows/nouns/answers/turn"
import { turnAtOnce } from "@/lib/workflows/publishing/store/at-once"
import type { Turned, UndoOrRedoInput } from "../schema"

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
export const undoOrRedo = (actor: UserActor, input: UndoOrRedoInput): Promise<Outcome<Turned>> =>
  ledgerTransaction((tx) => turnIn(tx, actor, input))

async function turnIn(tx: Tx, actor: UserActor, input: UndoOrRedoInput): Promise<Outcome<Turned>> {
  const id = BigInt(input.stepId)
  const access = await eventFor(actor, input.eventId, tx)
  if (!access) return refuse({ code: "no_such_event" })
  const known = await tx.step.findFirst({ where: { id, eventId: input.eventId }, select: { area: true } })
  const area = STEP_AREAS.find((name) => name === known?.area)
  if (!area) return refuse({ code: "no_such_step" })
  const locked = await lockDraft(tx, actor, input.eventId, area)
  if (!locked.ok) return locked
  // Read under the lock: somebody may have been faster.
  const step = await tx.step.findUnique({ where: { id } })
  if (!step) return refuse({ code: "no_such_step" })
  if ((step.undoneAt !== null) !== input.redo) return refuse({ code: "step_turned_already" })
  const later = await laterStep(step, access.event.zone, tx)
  if (later) return refuse(later)
  keepNoSteps(tx)
  const removed = removedBy(step.data)
  const turned = await turnAtOnce({ tx, actor, event: access.event, now: clock.now() }, step, input.redo, () =>
    TURNS[area](tx, actor, { ...step, removed }, input.redo, access.event.zone),
  )
  if (!turned.ok) return turned
  const tables = await missingAfter(tx, removed)
  if (tables.length > 0 && !input.anyway) return refuse({ code: "rows_cannot_return", tables })
  await keepRemoved(tx, id)
  const undone = { undoneAt: clock.now(), undoneById: actor.id, undoneByName: actor.name }
  await tx.step.update({
    where: { id },
    data: input.redo ? { undoneAt: null, undoneById: null, undoneByName: null } : undone,
    select: { id: true },
  })
  const place = { eventId: input.eventId, area, planId: step.planId }
  return accept({ area, now: await undoableFor(actor, place, tx), revisions: {}, seats: null, ...turned.value })
}
