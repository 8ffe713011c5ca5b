import type { LeadTime } from "@/lib/events/rules/lead-time"
import { MOST_LEAD_MINUTES } from "../schema/choices"

/** A lead time as people say it: 会前3个工作日. `days` are working days. */
export type SpokenLead = {
  readonly stage: LeadTime["stage"]
  readonly amount: number
  readonly unit: "days" | "hours" | "minutes"
}

const MOST_WORKING_DAYS = 250

/** The lead time that is meant. Null for more than a year, for parts of a working day or a minute, and for days during a meeting. */
export function leadTimeOf({ stage, amount, unit }: SpokenLead): LeadTime | null {
  const count = unit === "hours" ? amount * 60 : amount
  if (!Number.isInteger(count) || count < 0) return null
  if (unit !== "days") return count > MOST_LEAD_MINUTES ? null : { stage, leadDays: null, leadMinutes: count }
  if (stage === "during" || count < 1 || count > MOST_WORKING_DAYS) return null
  return { stage, leadDays: stage === "after" ? -count : count, leadMinutes: null }
}
