"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { applyArrangementInput, undoArrangementInput } from "@/lib/schedule/arrangement/schema/wishes"
import { applyArrangement } from "@/lib/schedule/arrangement/store/apply"
import { undoArrangement } from "@/lib/schedule/arrangement/store/undo"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

/** Judged by the rules that refuse saving when all of it stands. Taking back restores what was, whatever it was. */
export const applyArrangementAction = formAction(
  "arrangement.apply",
  applyArrangementInput,
  editPlan(applyArrangement),
  () => refresh(),
)
export const undoArrangementAction = formAction(
  "arrangement.undo",
  undoArrangementInput,
  editPlan(undoArrangement),
  () => refresh(),
)
