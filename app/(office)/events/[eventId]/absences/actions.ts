"use server"

import { refresh } from "next/cache"
import {
  absenceDecisionInput,
  absenceSettingsInput,
  enterRecordsInput,
  importRecordsInput,
  removeRecordInput,
} from "@/lib/day/absence-rules/schema/inputs"
import { decideAbsence, saveAbsenceSettings } from "@/lib/day/absence-rules/store/decide"
import { enterRecords, importRecords, removeRecord } from "@/lib/day/absence-rules/store/enter"
import { timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { importUpload } from "@/lib/platform/upload"

const importAside = runAside("lib/day/absence-rules/store/enter", { importRecords }, { writes: true })

export const importRecordsAction = timedAction(
  "attendance.import",
  importRecordsInput,
  (actor, { eventId, file }, now) => importUpload(file, (sent) => importAside(actor, eventId, sent, now)),
  refresh,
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
