"use server"

import { refresh } from "next/cache"
import { confirmRankInput } from "@/lib/core/rank/schema"
import { confirmLeaderOrder } from "@/lib/core/rank/store/confirm"
import { timedAction } from "@/lib/platform/action"

export const confirmLeaderOrderAction = timedAction("rank.confirm", confirmRankInput, confirmLeaderOrder, refresh)
