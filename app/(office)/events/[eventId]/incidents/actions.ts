"use server"
import { refresh } from "next/cache"
import {
  incidentEntryInput,
  planNoteInput,
  reportIncidentInput,
  saveContingencyInput,
  usualPlansInput,
} from "@/lib/day/incidents/schema"
import { addIncidentEntry, reportIncident } from "@/lib/day/incidents/store/log"
import { addPlanNote, addUsualPlans, saveContingency } from "@/lib/day/incidents/store/plans"
import type { Actor } from "@/lib/kernel/actor"
import { timedAction } from "@/lib/platform/action"
import { currentLocale } from "@/lib/platform/i18n"
import type { PrintMoment } from "@/lib/session/documents/store/report"

/** For stores that write texts in the user's language. */
const inOwnLanguage =
  <Input, T>(store: (actor: Actor, input: Input, when: PrintMoment) => Promise<T>) =>
  async (actor: Actor, input: Input, now: Date) =>
    store(actor, input, { now, locale: await currentLocale() })

export const usualPlansAction = timedAction(
  "contingency.template",
  usualPlansInput,
  inOwnLanguage(addUsualPlans),
  refresh,
)
export const saveContingencyAction = timedAction(
  "contingency.update",
  saveContingencyInput,
  inOwnLanguage(saveContingency),
  refresh,
)
export const planNoteAction = timedAction("contingency.comment", planNoteInput, addPlanNote, refresh)
export const reportIncidentAction = timedAction(
  "incident.create",
  reportIncidentInput,
  inOwnLanguage(reportIncident),
  refresh,
)
export const incidentEntryAction = timedAction("incident.update", incidentEntryInput, addIncidentEntry, refresh)
