"use server"

import { refresh } from "next/cache"
import { timedAction } from "@/lib/platform/action"
import { callInput, copyInput, lineInput, tickInput, untickInput } from "@/lib/workflows/by-hand/schema"
import { ownTextOf } from "@/lib/workflows/by-hand/store/own-text"
import { copySharedText, noteCall, tickLines, untickLines } from "@/lib/workflows/by-hand/store/tick"

export const tickLinesAction = timedAction("hand.tick", tickInput, tickLines, refresh)
export const untickLinesAction = timedAction("hand.undo", untickInput, untickLines, refresh)
export const noteLineCallAction = timedAction("hand.call", callInput, noteCall, refresh)
export const ownTextAction = timedAction("hand.text", lineInput, ownTextOf)
export const copySharedTextAction = timedAction("hand.copy", copyInput, copySharedText)
