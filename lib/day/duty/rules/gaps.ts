import { DAY } from "@/lib/kernel/day-minutes"
import { type Interval, overlaps, uncovered } from "@/lib/kernel/interval"
import { DUTY_ROLES, type DutyRole, type Shift } from "../schema"

/** From so many minutes without any shift, one roster has ended and another begins. */
export const PAUSE = DAY
/** The roles may change hands at different hours, so one may begin later or end sooner than the other by less than this (minutes). */
const STAGGER = DAY / 2

export type DutyGap = Interval & { readonly role: DutyRole }

const hullOf = (spans: readonly Interval[]): Interval[] =>
  spans.length === 0
    ? []
    : [{ from: Math.min(...spans.map(({ from }) => from)), to: Math.max(...spans.map(({ to }) => to)) }]

/**
 * The times at which duty is kept and a role has nobody. Duty is kept through each roster and, in an event that has one, from its first
 * meeting to its last. The time between two rosters, such as those of two holidays, is no gap.
 */
export function dutyGaps(shifts: readonly Shift[], meetings: readonly Interval[]): DutyGap[] {
  const session = shifts.length > 0 ? hullOf(meetings) : []
  const kept = [...shifts, ...session]
  const periods = hullOf(kept).flatMap((all) =>
    uncovered(
      all,
      uncovered(all, kept).filter(({ from, to }) => to - from >= PAUSE),
    ),
  )
  return DUTY_ROLES.flatMap((role) =>
    periods.flatMap((period) => {
      const own = shifts.filter((shift) => shift.role === role && overlaps(shift, period))
      const [reach] = hullOf(own.length > 0 ? [...own, ...session.filter((span) => overlaps(span, period))] : [])
      const whole = {
        from: reach && reach.from - period.from < STAGGER ? reach.from : period.from,
        to: reach && period.to - reach.to < STAGGER ? reach.to : period.to,
      }
      const staffed = own.filter(({ holderId }) => holderId)
      return uncovered(whole, staffed).map((gap) => ({ ...gap, role }))
    }),
  )
}
