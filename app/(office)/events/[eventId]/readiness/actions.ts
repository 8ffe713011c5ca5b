"use server"

import { refresh } from "next/cache"
import { timedAction } from "@/lib/platform/action"
import { unwaiveAsk } from "@/lib/schedule/conflicts/schema/waiver"
import { confirmRostrum } from "@/lib/seating/store/confirm-rostrum"
import { wordingAsk } from "@/lib/session/proofreading/schema"
import { saveWording } from "@/lib/session/proofreading/store"
import { closeGateAsk, confirmRostrumAsk, limitsAsk } from "@/lib/workflows/readiness/schema/asks"
import { closeGate, saveLimits } from "@/lib/workflows/readiness/store/gates"
import { mendFinding } from "@/lib/workflows/readiness/store/mend"

export const closeGateAction = timedAction("gate.close", closeGateAsk, closeGate, refresh)
export const mendFindingAction = timedAction("finding.mend", unwaiveAsk, mendFinding, refresh)
export const confirmRostrumAction = timedAction("seating.confirm_rostrum", confirmRostrumAsk, confirmRostrum, refresh)
export const saveWordingAction = timedAction("wording.save", wordingAsk, saveWording, refresh)
export const saveLimitsAction = timedAction("event.limits", limitsAsk, saveLimits, refresh)
