"use server"
import { refresh } from "next/cache"
import { oneEventInput } from "@/lib/core/events/schema"
import { timedAction } from "@/lib/platform/action"
import { fillInput } from "@/lib/workflows/coverage/schema"
import { fillHoles, releaseLeftBehind } from "@/lib/workflows/coverage/store"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

export const fillHolesAction = timedAction("coverage.fill", fillInput, editPlan(fillHoles), refresh)
export const releaseLeftBehindAction = timedAction(
  "coverage.release",
  oneEventInput,
  editPlan(releaseLeftBehind),
  refresh,
)
