"use server"

import { refresh } from "next/cache"
import { sortAsInput, strokesInput } from "@/lib/core/people/schema/name-order"
import { setSortAs, setStrokes } from "@/lib/core/people/store/name-order"
import { formAction } from "@/lib/platform/action"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

export const setStrokesAction = formAction("people.strokes", strokesInput, editPlan(setStrokes), () => refresh())
export const setSortAsAction = formAction("people.sort_as", sortAsInput, editPlan(setSortAs), () => refresh())
