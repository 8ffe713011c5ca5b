import type { Burdens, DutyFacts, DutyRole, DutySlot } from "../schema"
import { shiftsHeldBy } from "./fit"

const eachBurden = (count: (burden: keyof Burdens) => number): Burdens => ({
  all: count("all"),
  weekend: count("weekend"),
  holiday: count("holiday"),
  night: count("night"),
})

export const burdensOf = (slots: readonly DutySlot[]): Burdens =>
  eachBurden(
    (burden) =>
      slots.filter(({ day, night }) => burden === "all" || (burden === "night" ? night : day === burden)).length,
  )

/** The most less the fewest, of each burden. */
export const spreadOf = (counts: readonly Burdens[]): Burdens =>
  eachBurden((burden) =>
    counts.length === 0
      ? 0
      : Math.max(...counts.map((count) => count[burden])) - Math.min(...counts.map((count) => count[burden])),
  )

/**
 * The shifts of each member of a role in all years and events, by participation id. Whoever joined later starts level with the
 * colleague who had fewest then, so a newcomer has nothing to catch up.
 */
export function dutyLedger(facts: DutyFacts, role: DutyRole): Map<string, Burdens> {
  const members = facts.members
    .filter((member) => member.role === role)
    .map(({ id, since }) => {
      const shifts = shiftsHeldBy(facts, id).filter((shift) => shift.role === role)
      return {
        id,
        shifts,
        start: burdensOf([]),
        since: Math.min(since ?? Number.MAX_SAFE_INTEGER, ...shifts.map(({ from }) => from)),
      }
    })
  const until = ({ shifts, start }: (typeof members)[number], end: number): Burdens => {
    const own = burdensOf(shifts.filter(({ from }) => from < end))
    return eachBurden((burden) => start[burden] + own[burden])
  }
  for (const member of [...members].sort((a, b) => a.since - b.since)) {
    const earlier = members.filter(({ since }) => since < member.since).map((other) => until(other, member.since))
    if (earlier.length > 0) member.start = eachBurden((burden) => Math.min(...earlier.map((count) => count[burden])))
  }
  return new Map(members.map((member) => [member.id, until(member, Infinity)]))
}
