"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { ranksInput } from "@/lib/workflows/start/schema"
import { saveRanks } from "@/lib/workflows/start/store/people"

export const saveRanksAction = formAction("people.ranks", ranksInput, editPlan(saveRanks), refresh)
