"use server"
import { refresh } from "next/cache"
import { saveScreenAsk, screenAsk } from "@/lib/integration/screens/schema"
import { removeScreen, saveScreen } from "@/lib/integration/screens/store"
import { timedAction } from "@/lib/platform/action"

export const saveScreenAction = timedAction("screen.save", saveScreenAsk, saveScreen, refresh)
export const removeScreenAction = timedAction("screen.delete", screenAsk, removeScreen, refresh)
