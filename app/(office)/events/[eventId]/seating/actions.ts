"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { arrangeInput, copyPlanInput, createPlanInput, lockInput, movesInput, planInput } from "@/lib/seating/schema"
import { editLayoutInput, floorPictureInput, saveLayoutInput, startLayoutInput } from "@/lib/seating/schema/layout"
import { seatRestInput } from "@/lib/seating/schema/seat-rest"
import { tableSettingsInput } from "@/lib/seating/schema/table"
import { arrange } from "@/lib/seating/store/arrange"
import { clearPlan, deletePlan } from "@/lib/seating/store/clear"
import { copyPlan } from "@/lib/seating/store/copy"
import { uploadFloorPicture } from "@/lib/seating/store/floor-picture"
import { editLayout, saveNamedLayout, startLayout } from "@/lib/seating/store/layout"
import { setLocked } from "@/lib/seating/store/lock"
import { applyMoves } from "@/lib/seating/store/move"
import { createPlan } from "@/lib/seating/store/plan"
import { moveToHall } from "@/lib/seating/store/rehall"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { seatRest } from "@/lib/seating/store/seat-rest"
import { setTables } from "@/lib/seating/store/tables"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

export const createPlanAction = formAction("seating.create", createPlanInput, editPlan(createPlan), () => refresh())
export const arrangeAction = formAction("seating.arrange", arrangeInput, editPlan(arrange), () => refresh())
// Moves do not refresh the page: the editor shows them already and reloads the findings after a pause.
export const moveAction = formAction("seating.move", movesInput, editPlan(applyMoves))
export const lockAction = formAction("seating.lock", lockInput, editPlan(setLocked))
export const clearAction = formAction("seating.clear", planInput, editPlan(clearPlan), () => refresh())
export const copyAction = formAction("seating.copy", copyPlanInput, editPlan(copyPlan), () => refresh())
export const deletePlanAction = formAction("seating.delete", planInput, editPlan(deletePlan), () => refresh())
export const rehallAction = formAction("seating.rehall", planInput, editPlan(moveToHall), () => refresh())
export const saveTablesAction = formAction("seating.tables", tableSettingsInput, editPlan(setTables), () => refresh())
// Like moves, edits of the floor plan are shown at once.
export const editLayoutAction = formAction("seating.layout", editLayoutInput, editPlan(editLayout))
export const startLayoutAction = formAction("seating.layout.start", startLayoutInput, editPlan(startLayout), () =>
  refresh(),
)
export const saveLayoutAction = formAction("seating.layout.save", saveLayoutInput, saveNamedLayout, () => refresh())
export const uploadFloorPictureAction = formAction(
  "seating.layout.picture",
  floorPictureInput,
  editPlan(uploadFloorPicture),
  () => refresh(),
)
export const seatRestAction = formAction("seating.rest", seatRestInput, editPlan(seatRest), () => refresh())
export const seatEverybodyAction = formAction(
  "seating.everybody",
  createPlanInput.partial({ meetingId: true }),
  editPlan(seatEverybody),
  () => refresh(),
)
