import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import { absenceSettings } from "@/lib/core/events/schema/attendance"
import { importAnswers } from "@/lib/core/imports/schema/preview"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { RECORD_STANDINGS } from "./record"
import { ABSENCE_ACTIONS, OCCASIONS } from "./rule-set"

export const DECISION_OUTCOMES = ["pending", "dismissed", ...ABSENCE_ACTIONS] as const

export const absenceSettingsInput = z.object({ eventId: idInput, settings: absenceSettings })

export const bodyRulesInput = z.object({ bodyId: idInput, settings: absenceSettings })

export const enterRecordsInput = z.object({
  eventId: idInput,
  participationIds: z.array(idInput).max(5000).default([]),
  date: calendarDay,
  meeting: z.string().trim().min(1).max(200),
  category: z.enum(OCCASIONS),
  standing: z.enum(RECORD_STANDINGS),
  reason: z.string().trim().max(500).default(""),
})
/** Of one file, in which each mark of a grid is a record. */
export const MOST_IMPORTED_RECORDS = 50_000
export const importRecordsInput = z.object({ eventId: idInput, file: z.file(), answers: importAnswers })
export const removeRecordInput = z.object({ eventId: idInput, recordId: idInput })

export const absenceDecisionInput = z.object({
  eventId: idInput,
  participationId: idInput,
  proposalKey: z.string().max(200),
  /** 本人陈述, or why there is none. */
  statement: z.string().trim().min(2).max(4000),
  outcome: z.enum(DECISION_OUTCOMES),
  deciders: z.string().trim().max(200).default(""),
  decidedOn: calendarDay,
})

/** "2027", or a half of it: "2027-1", "2027-2". */
export const periodInput = z.string().regex(/^\d{4}(-[12])?$/)

/** The key of one body's meetings of one kind (rules/series.ts); "" = those that the event is about. */
export const seriesInput = z.string().max(100).default("")

export const absencePaperInput = z.object({
  eventId: z.string(),
  paper: z.enum(["statement", "statistics", "records"]),
  /** A participation id. */
  person: z.string().default(""),
  period: periodInput.optional(),
  series: seriesInput,
  format: reportFormat,
})
