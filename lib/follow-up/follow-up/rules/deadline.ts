import { countPeriod, readPeriod } from "@/lib/core/office/rules/count-period"
import { workingDay } from "@/lib/core/office/rules/working-day"
import type { OwnDays } from "@/lib/core/office/schema"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { phraseOf } from "@/lib/kernel/when/find"
import { readingsOf } from "@/lib/kernel/when/meaning"
import type { WrittenDue } from "../schema/inputs"
import type { Counting } from "../schema/item"

export type Due = { readonly due: string; readonly counting: Counting | null }

/** `saidOn`: the day on which 下周五 is said. `from`: the day from which a period is counted, if it is another. */
export type DueContext = { readonly saidOn: string; readonly from?: string; readonly ownDays: OwnDays }

/** The day that a deadline means. Refusals, for the field `input`: item_due_unread, item_due_unclear. */
export function readDue(
  written: WrittenDue,
  { saidOn, from = saidOn, ownDays }: DueContext,
  input = "deadline",
): Outcome<Due> {
  const counted = (counting: Counting) =>
    accept({ due: countPeriod(counting.from, counting.period, ownDays).due, counting })
  if (typeof written !== "string") return counted(written)
  const period = readPeriod(written)
  if (period) return counted({ from, period })
  const phrase = phraseOf(written)
  const context = {
    now: new Date(`${saidOn}T09:00:00Z`),
    zone: "UTC",
    works: (day: string) => workingDay(day, ownDays).works,
  }
  const readings = phrase && phrase.bound !== "earliest" ? readingsOf({ phrase, words: written }, context) : []
  const [due, other] = new Set(readings.map((reading) => (reading.to ?? reading.from).day))
  if (due === undefined) return refuse({ code: "item_due_unread", input })
  return other
    ? refuse({ code: "item_due_unclear", input, first: due, second: other })
    : accept({ due, counting: null })
}
