"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { encodedRecordsPreview } from "@/lib/day/absence-rules/queries/import"
import {
  absenceDecisionInput,
  absenceSettingsInput,
  enterRecordsInput,
  importRecordsInput,
  removeRecordInput,
} from "@/lib/day/absence-rules/schema/inputs"
import { decideAbsence, saveAbsenceSettings } from "@/lib/day/absence-rules/store/decide"
import { enterRecords, removeRecord } from "@/lib/day/absence-rules/store/enter"
import { importRecords } from "@/lib/day/absence-rules/store/import"
import { timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { currentLocale } from "@/lib/platform/i18n"
import { importUpload } from "@/lib/platform/upload"

const preview = runAside("lib/day/absence-rules/queries/import", { encodedRecordsPreview })
const confirm = runAside("lib/day/absence-rules/store/import", { importRecords }, { writes: true })

export const previewRecordsAction = timedAction("attendance.preview", importRecordsInput, (actor, input, now) =>
  importUpload(input.file, async (file) => preview(actor, { ...input, file, locale: await currentLocale() }, now)),
)
export const importRecordsAction = timedAction(
  "attendance.import",
  importRecordsInput.extend({ digest: z.string().length(64) }),
  (actor, input, now) =>
    importUpload(input.file, async (file) => confirm(actor, { ...input, file, locale: await currentLocale() }, now)),
)
export const enterRecordsAction = timedAction("attendance.create", enterRecordsInput, enterRecords, refresh)
export const removeRecordAction = timedAction("attendance.delete", removeRecordInput, removeRecord, refresh)
export const decideAbsenceAction = timedAction("attendance.decide", absenceDecisionInput, decideAbsence, refresh)
export const absenceSettingsAction = timedAction(
  "attendance.settings",
  absenceSettingsInput,
  saveAbsenceSettings,
  refresh,
)
