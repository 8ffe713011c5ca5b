"use server"

import { refresh } from "next/cache"
import { archiveRules } from "@/lib/workflows/archive/schema"
import { saveArchiveRules } from "@/lib/workflows/archive/store/archive"
import { formAction } from "@/lib/platform/action"

export const saveArchiveRulesAction = formAction("archive.rules", archiveRules, saveArchiveRules, refresh)
