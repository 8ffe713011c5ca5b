import { isDayAndTime, type LeadTime } from "@/lib/core/events/rules/lead-time"
import { MOST_LEAD_MINUTES } from "../schema/choices"

/** A lead time as people say it: 会前3个工作日. `days` are working days. */
export type SpokenLead = {
  readonly stage: LeadTime["stage"]
  readonly amount: number
  readonly unit: "days" | "hours" | "minutes"
}

/** The most of each unit: about a year. */
export const MOST_LEAD = { days: 250, hours: MOST_LEAD_MINUTES / 60, minutes: MOST_LEAD_MINUTES } as const

/** The lead time that is meant. Null for more than a year, for parts of a working day or a minute, and for days during a meeting. */
export function leadTimeOf({ stage, amount, unit }: SpokenLead): LeadTime | null {
  const count = unit === "hours" ? amount * 60 : amount
  if (!Number.isInteger(count) || count < 0 || amount > MOST_LEAD[unit]) return null
  if (unit !== "days") return { stage, leadDays: null, leadMinutes: count }
  if (stage === "during" || count < 1) return null
  return { stage, leadDays: stage === "after" ? -count : count, leadMinutes: null }
}

/** How a lead time is said, in hours where they are whole. Null for a deadline set by hand, and for a day with a time. */
export function spokenLead(lead: LeadTime): SpokenLead | null {
  const { stage, leadDays, leadMinutes } = lead
  if (isDayAndTime(lead)) return null
  if (leadDays !== null) return { stage: leadDays < 0 ? "after" : "before", amount: Math.abs(leadDays), unit: "days" }
  if (leadMinutes === null) return null
  return leadMinutes > 0 && leadMinutes % 60 === 0
    ? { stage, amount: leadMinutes / 60, unit: "hours" }
    : { stage, amount: leadMinutes, unit: "minutes" }
}
