import { isPresiding } from "@/lib/core/rank/rules/presiding"
import type { SeatingFinding } from "../schema"
import type { PlanToCheck, SeatedPerson } from "../schema/plan-to-check"
import type { SeatRule } from "./constraints/seat-rules"
import { keptOffStage } from "./constraints/stage-rules"
import { byRank, rostrumModeOf, rostrumSeatsOf, stagePeople } from "./stage-people"

/**
 * Who belongs on the rostrum and sits in the audience, unless a hard requirement puts them there. Without a presidium the leaders
 * belong there too, as long as it has room. A rostrum may be empty on purpose.
 */
export function checkLeaders(
  plan: PlanToCheck,
  sitting: readonly SeatedPerson[],
  rules: readonly SeatRule[],
): SeatingFinding[] {
  const mode = rostrumModeOf(plan)
  const rostrum = rostrumSeatsOf(plan.geometry)
  if (rostrum.length === 0 || mode === "empty") return []
  const taken = new Set([...plan.seats, ...plan.holds].map(({ seatId }) => seatId))
  const empty = rostrum.filter(({ id }) => !taken.has(id))
  const { front, behind } = keptOffStage(stagePeople(plan, new Map()), rules, plan.geometry)
  const belongs = new Set([...front, ...behind].map(({ person }) => person.id))
  const forLeaders = empty.length > 0 && plan.participants.every(({ presidiumDuty }) => presidiumDuty === "")
  const below = sitting
    .filter(
      ({ person, seat }) => seat.area !== "stage" && (belongs.has(person.id) || (forLeaders && isPresiding(person))),
    )
    .sort((a, b) => byRank(a.person, b.person))
  if (below.length === 0) return []
  const onlyFrontIsFree = mode === "executive" && empty.every(({ rowIndex }) => rowIndex === 0)
  const toSeat =
    forLeaders && below.every(({ person }) => isPresiding(person)) ? "leaders" : onlyFrontIsFree ? "byRank" : "move"
  return [
    {
      code: "leaders_in_audience",
      severity: "warning",
      participationIds: below.map(({ person }) => person.id),
      seatIds: below.map(({ seat }) => seat.id),
      count: below.length,
      seats: empty.length,
      names: { list: below.slice(0, 5).map(({ person }) => person.name) },
      way: empty.length === 0 ? "enlarge" : toSeat,
    },
  ]
}
