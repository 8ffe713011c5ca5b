import { inEventAs } from "@/lib/core/events/store/lock"
import type { Counts } from "@/lib/core/imports/schema/preview"
import { type ConfirmInput, confirmImport } from "@/lib/core/imports/store/confirm"
import { inParts } from "@/lib/core/people/store/in-parts"
import type { StepRules } from "@/lib/core/undo-steps/schema/rows"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import type { Actor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { mayKeepRecords } from "../policy"
import { plannedRecords, type RecordsInput } from "../queries/import"

/** Only an import is a step. */
const RECORD_STEPS: StepRules = { area: "absence-rules", namedBy: ["attendance"] }

/** Imports what the preview showed. Refuses as `inEventAs`, `plannedRecords` and `confirmImport`. */
export const importRecords = (actor: Actor, input: RecordsInput & ConfirmInput, now: Date): Promise<Outcome<Counts>> =>
  inEventAs(actor, input.eventId, mayKeepRecords, async (tx, event) => {
    const planned = await plannedRecords(tx, actor, event, input, now)
    if (!planned.ok) return planned
    await keepStep(tx, actor, RECORD_STEPS, event.id)
    const by = { eventId: event.id, byName: actor.name }
    return confirmImport(tx, actor, planned.value, input, async ({ creates, updates }) => {
      for (const data of inParts(creates.map((record) => ({ ...record, ...by }))))
        await tx.enteredAttendance.createMany({ data })
      for (const { id, ...record } of updates)
        await tx.enteredAttendance.update({ where: { id }, data: { ...record, ...by } })
    })
  })

/** Proposals are worked out on reading, and decisions stay whatever becomes of their evidence. */
export const rowSteps: RowSteps = {
  rules: RECORD_STEPS,
  of: "event",
  reach: (actor, membership) => (mayKeepRecords(actor, membership) ? "all" : "none"),
  turn: (_, reverse) => reverse(),
}
