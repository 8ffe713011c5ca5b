"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { turnStepAsk } from "@/lib/workflows/undo/schema"
import { turnStep } from "@/lib/workflows/undo/store/turn"

export const turnStepAction = formAction("step.turn", turnStepAsk, turnStep, () => refresh())
/** The seat editor shows the answer itself, and reads the findings after a pause. */
export const turnSeatsAction = formAction("step.turn_seats", turnStepAsk, turnStep)
