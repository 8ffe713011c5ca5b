"use server"

import { refresh } from "next/cache"
import { settleAsk } from "@/lib/workflows/inbox/schema"
import { settleWaiting } from "@/lib/workflows/inbox/store"
import { timedAction } from "@/lib/platform/action"

export const settleWaitingAction = timedAction("inbox.settle", settleAsk, settleWaiting, refresh)
