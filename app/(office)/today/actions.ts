"use server"

import { refresh } from "next/cache"
import { timedAction } from "@/lib/platform/action"
import { settleAsk } from "@/lib/workflows/inbox/schema"
import { settleWaiting } from "@/lib/workflows/inbox/store"

export const settleWaitingAction = timedAction("inbox.settle", settleAsk, settleWaiting, refresh)
