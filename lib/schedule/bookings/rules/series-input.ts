import type { OfficeSettings } from "@/lib/core/office/schema"
import { resolveLocalSpan } from "@/lib/kernel/clock-change"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { type BookingFields, type BookingRefusal, MAX_BOOKING_MINUTES } from "../schema"
import { expandRule, type RuleOccurrence } from "./recurrence"
import { spokenSlot } from "./slot"
import { wallBetween, wallOf, wallPlus } from "./wall"

export type SeriesTimes = { occurrences: RuleOccurrence[]; minutes: number }

/**
 * All occurrences of a recurring booking as entered in the form: the first day and times, repeated by the rule.
 * Refusals: those of the slot (ends_before_start, meeting_too_long …) and of the rule.
 */
export function seriesTimes(
  input: Pick<BookingFields, "day" | "from" | "to" | "endDay"> & { rule: string },
  { zone, bookAhead }: Pick<OfficeSettings, "zone" | "bookAhead">,
  now: number,
  most?: number,
): Outcome<SeriesTimes, BookingRefusal> {
  const startsLocal = wallOf(input.day, input.from)
  const minutes = wallBetween(startsLocal, wallOf(input.endDay || input.day, input.to))
  // A clock change may skip the time on the first day. That occurrence is then treated like any other.
  const slot = spokenSlot(input, "UTC", MAX_BOOKING_MINUTES)
  if (!slot.ok) return slot
  const found = expandRule({ rule: input.rule, startsLocal, minutes, zone }, { now, days: bookAhead }, most)
  if (!found.ok) return found
  // The form has asked which of two equal times is meant on the first day.
  const first = spokenSlot(input, zone)
  const occurrences = found.value.map((occurrence): RuleOccurrence => {
    if (first.ok && occurrence.recurrenceId === startsLocal) return { ...occurrence, ...first.value }
    const [day = "", from = ""] = occurrence.recurrenceId.split("T")
    const [endDay = "", to = ""] = wallPlus(occurrence.recurrenceId, minutes).split("T")
    const span = resolveLocalSpan({ day, from, endDay, to }, zone)
    if (span.ok) return occurrence
    return span.refusal.code === "time_repeated" ? { ...occurrence, repeated: true } : { ...occurrence, gap: true }
  })
  return accept({ occurrences, minutes })
}
