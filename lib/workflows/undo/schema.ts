import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import type { StepArea, Undoable } from "@/lib/core/undo-steps/schema"
import type { PlanStep } from "@/lib/seating/rules/steps"

/** `redo`: makes a step again that was taken back. `anyway`: also when some of the removed rows cannot come back. */
export const undoOrRedoInput = z.object({
  eventId: idInput,
  stepId: z.string().regex(/^\d{1,18}$/),
  redo: z.boolean().default(false),
  anyway: z.boolean().optional(),
})
export type UndoOrRedoInput = z.output<typeof undoOrRedoInput>

/** The answer to undo and redo. */
export type Turned = {
  area: StepArea
  /** What can be taken back and made again now, in the same place. */
  now: Undoable | null
  /** The names of those who have to be told of it by telephone. */
  toCall?: readonly string[]
  /** The new revisions of changed meetings. */
  revisions: Readonly<Record<string, number>>
  /** What was done to the seats of a plan, and its revision after it. */
  seats: { step: PlanStep; revision: number } | null
}
