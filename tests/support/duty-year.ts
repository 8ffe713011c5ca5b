import { proposeRoster } from "@/lib/day/duty/rules/propose"
import type { DutyFacts, RosterWish, Shift } from "@/lib/day/duty/schema"
import { randomOf } from "./random"

export const DUTY_CALENDAR = { zone: "Asia/Shanghai", ownDays: {} }
export const localMinute = (time: string): number => Date.parse(`${time}+08:00`) / 60_000
export const wholeYear = (year: number, staff = "08:00 20:00"): RosterWish => ({
  from: `${year}-01-01`,
  to: `${year}-12-31`,
  leader: "08:00",
  staff,
})

/** An office without shifts. Everybody is on leave for three times six days (5 %) of each of `years`. */
export function dutyOffice(leaders: number, staff: number, years: readonly number[] = [], seed = 1): DutyFacts {
  const random = randomOf(seed)
  const members = Array.from({ length: leaders + staff }, (_, at) => ({
    id: `p${at}`,
    role: at < leaders ? ("leader" as const) : ("staff" as const),
    since: null,
  }))
  const leave = years.flatMap((year) =>
    members.flatMap(({ id }) =>
      [0, 120, 240].map((day) => {
        const from = localMinute(`${year}-01-01T00:00`) + (day + random(114)) * 1440
        return { id: null, participationId: id, from, to: from + 6 * 1440 }
      }),
    ),
  )
  return { members, leave, shifts: [], elsewhere: [], restMinutes: 720 }
}

export function rostered(facts: DutyFacts, wish: RosterWish, now = 0): DutyFacts {
  const proposal = proposeRoster(facts, wish, DUTY_CALENDAR, now)
  if (!proposal.ok) throw new Error(proposal.refusal.code)
  return proposal.value.after
}

export const withIllness = (facts: DutyFacts, { holderId, from, to }: Shift): DutyFacts => ({
  ...facts,
  leave: [...facts.leave, { id: null, participationId: holderId ?? "", from, to }],
})

/** Counts what is wrong with a roster, without the rules that made it. `spread`: the largest difference in any role and kind of day. */
export function recountRoster({ shifts, members, leave, restMinutes }: DutyFacts) {
  const wrong = { gaps: 0, broken: 0, spread: 0 }
  for (const role of ["leader", "staff"]) {
    const all = shifts.filter((shift) => shift.role === role)
    wrong.gaps += all.filter(({ from, holderId }, at) => !holderId || from !== (all[at - 1]?.to ?? from)).length
    const held = members
      .filter((one) => one.role === role)
      .map(({ id }) => all.filter(({ holderId }) => holderId === id))
    for (const own of held)
      wrong.broken += own.filter(
        (shift, at) =>
          own
            .slice(0, at)
            .some((before) => shift.from - before.to < (shift.night && before.night ? 1440 : restMinutes)) ||
          leave.some((one) => one.participationId === shift.holderId && one.from < shift.to && shift.from < one.to),
      ).length
    for (const kind of ["all", "weekend", "holiday"]) {
      const counts = held.map((own) => own.filter(({ day }) => kind === "all" || day === kind).length)
      wrong.spread = Math.max(wrong.spread, Math.max(...counts) - Math.min(...counts))
    }
  }
  return wrong
}
