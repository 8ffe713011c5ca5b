import { z } from "zod"

export const PERIOD_UNITS = ["days", "workingDays", "months"] as const
/** The most of each unit: about ten years. */
const LONGEST_PERIOD = { days: 3660, workingDays: 2500, months: 120 } as const

/** A period that runs forward from a starting day. */
export const dayPeriod = z
  .object({ amount: z.number().int().min(1), unit: z.enum(PERIOD_UNITS) })
  .refine(({ amount, unit }) => amount <= LONGEST_PERIOD[unit], { path: ["amount"] })
export type DayPeriod = z.output<typeof dayPeriod>

/** One step in counting a period. Days are ISO days. */
export type CountStep =
  /** The starting day is left out, and `day` is the first that counts. */
  | { readonly step: "start"; readonly from: string; readonly day: string }
  /** Days off that a count of working days passed over, other than plain weekends. `name` is "" for the office's own. */
  | { readonly step: "holiday"; readonly from: string; readonly day: string; readonly name: string }
  /** A Saturday or Sunday that is worked (调休), and was counted. */
  | { readonly step: "worked"; readonly day: string }
  /** Where the count itself ends. `lastOfMonth`: the month has no such date. */
  | { readonly step: DayPeriod["unit"] | "lastOfMonth"; readonly amount: number; readonly day: string }
  /** The count ended on the day off `from`, and the period ends on the next working day. */
  | { readonly step: "moved"; readonly from: string; readonly day: string; readonly name: string }
  | { readonly step: "provisional"; readonly years: readonly number[] }

/** The last day of a period. It is provisional when it rests on a year whose holiday notice is missing. */
export type Counted = { readonly due: string; readonly provisional: boolean; readonly steps: readonly CountStep[] }
