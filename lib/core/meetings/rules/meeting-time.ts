import { type LocalTimeRefusal, resolveLocalSpan } from "@/lib/kernel/clock-change"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Zone } from "@/lib/kernel/zoned"

export const LONGEST_MEETING = 36 * 60

type Spoken = { day: string; from: string; to: string; endDay: string }
export type Slot = { from: number | null; to: number | null }
export type TimeRefusal =
  | LocalTimeRefusal
  | { readonly code: "ends_before_start" }
  | { readonly code: "meeting_too_long"; readonly hours: number }

/** Checks the time of a meeting: both ends or none, end after start, at most 36 hours. */
export function checkSlot(from: number | null, to: number | null): Outcome<Slot, TimeRefusal> {
  if (from === null && to === null) return accept({ from, to })
  if (from === null || to === null) return refuse({ code: "bad_time" })
  if (to <= from) return refuse({ code: "ends_before_start" })
  if (to - from > LONGEST_MEETING) return refuse({ code: "meeting_too_long", hours: LONGEST_MEETING / 60 })
  return accept({ from, to })
}

/**
 * Converts the day and clock times of a form to minutes since the epoch. All empty = unscheduled. Refuses times that a
 * clock change skips or repeats.
 */
export function slotOf({ day, from, to, endDay }: Spoken, zone: Zone): Outcome<Slot, TimeRefusal> {
  if (day === "" && from === "" && to === "") return accept({ from: null, to: null })
  const span = resolveLocalSpan({ day, from, to, endDay }, zone)
  return span.ok ? checkSlot(span.value.from, span.value.to) : span
}
