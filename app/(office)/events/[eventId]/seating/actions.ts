"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { arrangeInput, copyPlanInput, createPlanInput, lockInput, movesInput, planInput } from "@/lib/seating/schema"
import { tableSettingsInput } from "@/lib/seating/schema/table"
import { arrange } from "@/lib/seating/store/arrange"
import { clearPlan, deletePlan } from "@/lib/seating/store/clear"
import { copyPlan } from "@/lib/seating/store/copy"
import { setLocked } from "@/lib/seating/store/lock"
import { applyMoves } from "@/lib/seating/store/move"
import { createPlan } from "@/lib/seating/store/plan"
import { moveToHall } from "@/lib/seating/store/rehall"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { setTables } from "@/lib/seating/store/tables"

export const createPlanAction = formAction("seating.create", createPlanInput, createPlan, () => refresh())
export const arrangeAction = formAction("seating.arrange", arrangeInput, arrange, () => refresh())
// Moves do not refresh the page: the editor shows them already and reloads the findings after a pause.
export const moveAction = formAction("seating.move", movesInput, applyMoves)
export const lockAction = formAction("seating.lock", lockInput, setLocked)
export const clearAction = formAction("seating.clear", planInput, clearPlan, () => refresh())
export const copyAction = formAction("seating.copy", copyPlanInput, copyPlan, () => refresh())
export const deletePlanAction = formAction("seating.delete", planInput, deletePlan, () => refresh())
export const rehallAction = formAction("seating.rehall", planInput, moveToHall, () => refresh())
export const saveTablesAction = formAction("seating.tables", tableSettingsInput, setTables, () => refresh())
export const seatEverybodyAction = formAction(
  "seating.everybody",
  createPlanInput.partial({ meetingId: true }),
  seatEverybody,
  () => refresh(),
)
