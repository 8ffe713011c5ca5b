"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { archiveRules } from "@/lib/workflows/archive/schema"
import { saveArchiveRules } from "@/lib/workflows/archive/store/archive"

export const saveArchiveRulesAction = formAction("archive.rules", archiveRules, saveArchiveRules, refresh)
