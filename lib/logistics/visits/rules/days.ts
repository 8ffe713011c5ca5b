import type { EventHead } from "@/lib/core/events/schema"
import { dayAfter } from "@/lib/kernel/when/days"
import { earlier, later } from "@/lib/logistics/lodging/rules/needs"
import { dayNumber } from "@/lib/logistics/lodging/rules/nights"
import type { Nights } from "@/lib/logistics/lodging/schema"

export type VisitDays = Pick<EventHead, "startsOn" | "endsOn">

export const daysBetween = (from: string, to: string): number => dayNumber(to) - dayNumber(from)

/**
 * A stay when its visit gets other days and the programme moves by `shift` days. Whoever came for the first day or stayed to the last
 * still does, and everybody keeps a night. Null when the stay would begin after the visit.
 */
export function nightsAfterMove(stay: Nights, was: VisitDays, is: VisitDays, shift: number): Nights | null {
  const arrivesOn =
    stay.arrivesOn <= was.startsOn
      ? dayAfter(is.startsOn, daysBetween(was.startsOn, stay.arrivesOn))
      : later(dayAfter(stay.arrivesOn, shift), is.startsOn)
  if (arrivesOn > is.endsOn) return null
  const moved = dayAfter(stay.leavesOn, shift)
  const latest = stay.leavesOn > was.endsOn ? dayAfter(is.endsOn, 1) : is.endsOn
  const wanted = stay.leavesOn >= was.endsOn ? later(moved, is.endsOn) : moved
  return { arrivesOn, leavesOn: later(earlier(wanted, latest), dayAfter(arrivesOn, 1)) }
}
