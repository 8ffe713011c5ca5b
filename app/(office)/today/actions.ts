"use server"

import { refresh } from "next/cache"
import { timedAction } from "@/lib/platform/action"
import { settleInput } from "@/lib/workflows/inbox/schema"
import { settleWaiting } from "@/lib/workflows/inbox/store"

export const settleWaitingAction = timedAction("inbox.settle", settleInput, settleWaiting, refresh)
