"use server"

import { refresh } from "next/cache"
import { closeGateAsk, confirmRostrumAsk, limitsAsk } from "@/lib/checks/schema/asks"
import { closeGate, saveLimits } from "@/lib/checks/store/gates"
import { mendFinding } from "@/lib/checks/store/mend"
import { unwaiveAsk } from "@/lib/occupancy/schema/waiver"
import { timedAction } from "@/lib/platform/action"
import { confirmRostrum } from "@/lib/seating/store/confirm-rostrum"
import { wordingAsk } from "@/lib/wordings/schema"
import { saveWording } from "@/lib/wordings/store"

export const closeGateAction = timedAction("gate.close", closeGateAsk, closeGate, refresh)
export const mendFindingAction = timedAction("finding.mend", unwaiveAsk, mendFinding, refresh)
export const confirmRostrumAction = timedAction("seating.confirm_rostrum", confirmRostrumAsk, confirmRostrum, refresh)
export const saveWordingAction = timedAction("wording.save", wordingAsk, saveWording, refresh)
export const saveLimitsAction = timedAction("event.limits", limitsAsk, saveLimits, refresh)
