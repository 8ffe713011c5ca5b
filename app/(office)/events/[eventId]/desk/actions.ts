"use server"

import { refresh } from "next/cache"
import { deskCheckInInput, walkInInput } from "@/lib/day/attendance/schema/desk"
import { checkInAtDesk } from "@/lib/day/attendance/store/desk"
import { timedAction } from "@/lib/platform/action"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { addWalkIn } from "@/lib/workflows/registration/store/walk-in"

export const deskCheckInAction = timedAction("desk.check_in", deskCheckInInput, editPlan(checkInAtDesk), () =>
  refresh(),
)
export const walkInAction = timedAction("desk.walk_in", walkInInput, editPlan(addWalkIn), () => refresh())
