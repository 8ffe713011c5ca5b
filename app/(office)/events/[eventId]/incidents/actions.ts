"use server"
import { refresh } from "next/cache"
import {
  incidentEntryAsk,
  planNoteAsk,
  reportIncidentAsk,
  saveContingencyAsk,
  usualPlansAsk,
} from "@/lib/day/incidents/schema"
import { addIncidentEntry, reportIncident } from "@/lib/day/incidents/store/log"
import { addPlanNote, addUsualPlans, saveContingency } from "@/lib/day/incidents/store/plans"
import type { Actor } from "@/lib/kernel/actor"
import { timedAction } from "@/lib/platform/action"
import { currentLocale } from "@/lib/platform/i18n"
import type { PrintMoment } from "@/lib/session/documents/store/report"

/** For stores that write texts in the user's language. */
const inOwnLanguage =
  <Ask, T>(store: (actor: Actor, ask: Ask, when: PrintMoment) => Promise<T>) =>
  async (actor: Actor, ask: Ask, now: Date) =>
    store(actor, ask, { now, locale: await currentLocale() })

export const usualPlansAction = timedAction(
  "contingency.template",
  usualPlansAsk,
  inOwnLanguage(addUsualPlans),
  refresh,
)
export const saveContingencyAction = timedAction(
  "contingency.update",
  saveContingencyAsk,
  inOwnLanguage(saveContingency),
  refresh,
)
export const planNoteAction = timedAction("contingency.comment", planNoteAsk, addPlanNote, refresh)
export const reportIncidentAction = timedAction(
  "incident.create",
  reportIncidentAsk,
  inOwnLanguage(reportIncident),
  refresh,
)
export const incidentEntryAction = timedAction("incident.update", incidentEntryAsk, addIncidentEntry, refresh)
