import { DAY } from "@/lib/kernel/day-minutes"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Interval } from "@/lib/kernel/interval"
import { overlaps } from "@/lib/kernel/interval"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { oncePer } from "@/lib/kernel/recent"
import type { DutyFacts, DutySlot, Shift } from "../schema"
export type Hindrance = "leave" | "double" | "rest" | "nights"

/** Why one person cannot have both shifts; null when they can. Two nights need a whole day between them. */
export function hindranceBetween(a: DutySlot, b: DutySlot, restMinutes: number): Hindrance | null {
  const between = Math.max(a.from - b.to, b.from - a.to)
  if (between < 0) return "double"
  if (between < restMinutes) return "rest"
  return a.night && b.night && between < DAY ? "nights" : null
}

const byHolder = oncePer(({ shifts, elsewhere }: DutyFacts) =>
  groupedBy([...shifts, ...elsewhere], ({ holderId }) => holderId),
)
const leaveByPerson = oncePer(({ leave }: DutyFacts) => groupedBy(leave, ({ participationId }) => participationId))

/** Somebody's shifts in all events. */
export const shiftsHeldBy = (facts: DutyFacts, id: string): readonly Shift[] => byHolder(facts).get(id) ?? []

export const isOffDuty = (facts: DutyFacts, id: string, slot: Interval): boolean =>
  leaveByPerson(facts)
    .get(id)
    ?.some((leave) => overlaps(leave, slot)) ?? false

/** Why somebody cannot have a shift beside their others, of which they give up `without`; null when they can. */
export function hindranceOf(facts: DutyFacts, id: string, shift: Shift, without?: Shift): Hindrance | null {
  if (isOffDuty(facts, id, shift)) return "leave"
  for (const other of shiftsHeldBy(facts, id)) {
    const why =
      other.id === shift.id || other.id === without?.id ? null : hindranceBetween(shift, other, facts.restMinutes)
    if (why) return why
  }
  return null
}

/** Whether it can still change hands: nobody has taken it over, and it is not over. */
export const isAhead = ({ takenAt, to }: Shift, now: number): boolean => takenAt === null && to > now

/** Two shifts with their holders exchanged. Refusals: shift_not_swappable, swap_breaks_rule. */
export function swappedShifts(facts: DutyFacts, shift: Shift, other: Shift, now: number): Outcome<Shift[]> {
  if (
    !shift.holderId ||
    !other.holderId ||
    shift.holderId === other.holderId ||
    shift.role !== other.role ||
    !isAhead(shift, now) ||
    !isAhead(other, now)
  )
    return refuse({ code: "shift_not_swappable" })
  const why = hindranceOf(facts, shift.holderId, other, shift) ?? hindranceOf(facts, other.holderId, shift, other)
  return why
    ? refuse({ code: "swap_breaks_rule" })
    : accept([
        { ...shift, holderId: other.holderId },
        { ...other, holderId: shift.holderId },
      ])
}

const OFFERED = 40

/** The nearest shifts with which this one could be swapped, earliest first. */
export const swapChoices = (facts: DutyFacts, shift: Shift, now: number): Shift[] =>
  facts.shifts
    .filter((other) => swappedShifts(facts, shift, other, now).ok)
    .sort((a, b) => Math.abs(a.from - shift.from) - Math.abs(b.from - shift.from))
    .slice(0, OFFERED)
    .sort((a, b) => a.from - b.from)

/** The requests that still wait for an answer. */
export const openSwaps = ({ shifts }: DutyFacts, now: number): { shift: Shift; other: Shift }[] =>
  shifts.flatMap((shift) => {
    const other = shift.swapWithId && shifts.find(({ id }) => id === shift.swapWithId)
    return other && isAhead(shift, now) && isAhead(other, now) ? { shift, other } : []
  })

/** The facts with new and changed shifts. */
export const withShifts = (facts: DutyFacts, put: readonly Shift[]): DutyFacts => ({
  ...facts,
  shifts: [...new Map([...facts.shifts, ...put].map((shift) => [shift.id, shift])).values()].sort(
    (a, b) => a.from - b.from,
  ),
})
