import { isPresiding } from "@/lib/core/rank/rules/presiding"
import type { SeatingFinding } from "../schema"
import type { PlanToCheck, SeatedPerson } from "../schema/plan-to-check"
import { byRank, rostrumModeOf, rostrumSeatsOf } from "./stage-people"

/** Leaders in the audience while the rostrum has room. A presidium has its own rules, and a rostrum may be empty on purpose. */
export function checkLeaders(plan: PlanToCheck, sitting: readonly SeatedPerson[]): SeatingFinding[] {
  const below = sitting.filter(({ person, seat }) => seat.area !== "stage" && isPresiding(person))
  if (below.length === 0 || rostrumModeOf(plan) === "empty") return []
  if (plan.participants.some(({ presidiumDuty }) => presidiumDuty !== "")) return []
  const taken = new Set([...plan.seats, ...plan.holds].map(({ seatId }) => seatId))
  const empty = rostrumSeatsOf(plan.geometry).filter(({ id }) => !taken.has(id))
  if (empty.length === 0) return []
  below.sort((a, b) => byRank(a.person, b.person))
  return [
    {
      code: "leaders_in_audience",
      severity: "warning",
      participationIds: below.map(({ person }) => person.id),
      seatIds: below.map(({ seat }) => seat.id),
      count: below.length,
      seats: empty.length,
      names: { list: below.slice(0, 5).map(({ person }) => person.name) },
    },
  ]
}
