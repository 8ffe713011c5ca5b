import { type LocalTimeRefusal, resolveLocalSpan } from "@/lib/kernel/clock-change"
import type { Interval } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Zone } from "@/lib/kernel/zoned"

export type SlotRefusal =
  | LocalTimeRefusal
  | { readonly code: "ends_before_start" }
  | { readonly code: "meeting_too_long"; readonly hours: number }

type Spoken = { day: string; from: string; to: string; endDay: string }

/**
 * Converts the day and clock times of a form to minutes since the epoch. Refusals: bad_time, no_such_time (skipped by a
 * clock change), time_repeated, ends_before_start, meeting_too_long (longer than `longest` minutes).
 */
export function spokenSlot(
  spoken: Spoken,
  zone: Zone,
  longest = Number.POSITIVE_INFINITY,
): Outcome<Interval, SlotRefusal> {
  const span = resolveLocalSpan(spoken, zone)
  if (!span.ok) return span
  const slot = span.value
  if (slot.to <= slot.from) return refuse({ code: "ends_before_start" })
  if (slot.to - slot.from > longest) return refuse({ code: "meeting_too_long", hours: Math.floor(longest / 60) })
  return accept(slot)
}
