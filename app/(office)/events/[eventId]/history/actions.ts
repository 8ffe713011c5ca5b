"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { currentLocale } from "@/lib/platform/i18n"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { undoOrRedoInput } from "@/lib/workflows/undo/schema"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"

export const undoOrRedoAction = formAction(
  "step.turn",
  undoOrRedoInput,
  async (actor, input) => editPlan(undoOrRedo)(actor, input, await currentLocale()),
  () => refresh(),
)
/** The seat editor shows the answer itself, and reads the findings after a pause. */
export const turnSeatsAction = formAction("step.turn_seats", undoOrRedoInput, editPlan(undoOrRedo))
