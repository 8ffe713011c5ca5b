"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { ranksInput } from "@/lib/workflows/start/schema"
import { saveRanks } from "@/lib/workflows/start/store/people"

export const saveRanksAction = formAction("people.ranks", ranksInput, saveRanks, refresh)
