"use server"
import { refresh } from "next/cache"
import { saveScreenInput, screenInput } from "@/lib/integration/screens/schema"
import { removeScreen, saveScreen } from "@/lib/integration/screens/store"
import { timedAction } from "@/lib/platform/action"

export const saveScreenAction = timedAction("screen.save", saveScreenInput, saveScreen, refresh)
export const removeScreenAction = timedAction("screen.delete", screenInput, removeScreen, refresh)
