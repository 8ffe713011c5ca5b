"use server"

import { refresh } from "next/cache"
import { timedAction } from "@/lib/platform/action"
import { unwaiveInput } from "@/lib/schedule/conflicts/schema/waiver"
import { confirmRostrum } from "@/lib/seating/store/confirm-rostrum"
import { wordingInput } from "@/lib/session/proofreading/schema"
import { saveWording } from "@/lib/session/proofreading/store"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { closeGateInput, confirmRostrumInput, limitsInput } from "@/lib/workflows/readiness/schema/inputs"
import { closeGate, saveLimits } from "@/lib/workflows/readiness/store/gates"
import { mendFinding } from "@/lib/workflows/readiness/store/mend"

export const closeGateAction = timedAction("gate.close", closeGateInput, closeGate, refresh)
export const mendFindingAction = timedAction("finding.mend", unwaiveInput, editPlan(mendFinding), refresh)
export const confirmRostrumAction = timedAction("seating.confirm_rostrum", confirmRostrumInput, confirmRostrum, refresh)
export const saveWordingAction = timedAction("wording.save", wordingInput, saveWording, refresh)
export const saveLimitsAction = timedAction("event.limits", limitsInput, saveLimits, refresh)
