"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { constraintsInput } from "@/lib/seating/schema/constraint"
import { setConstraints } from "@/lib/seating/store/constraints"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

export const setConstraintsAction = formAction("seating.constraints", constraintsInput, editPlan(setConstraints), () =>
  refresh(),
)
