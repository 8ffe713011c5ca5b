import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { byGravity } from "@/lib/kernel/severity"
import type { SeatingFinding } from "../schema"
import type { PlanToCheck, SeatedPerson } from "../schema/plan-to-check"
import { checkAround } from "./around/check-around"
import { tableRoom } from "./around/sides"
import { attendingOf } from "./attending"
import { asRequired, checkConstraints } from "./check-constraints"
import { checkDelegations } from "./check-delegations"
import { checkLeaders } from "./check-leaders"
import { checkStage } from "./check-stage"
import { checkParties, checkTableClaims } from "./check-tables"
import { askedOf } from "./constraints/asked"
import { hallIndex } from "./constraints/hall-index"
import { checkBlocks } from "./rotation/check-blocks"
import { checkHistory } from "./rotation/check-history"
import { seatsByGivenRank } from "./top-table"
import { checkRanks } from "./unranked"

/**
 * Checks a seating plan. Returns findings, worst first. Pure: the plan may come from the
 * engine, from manual changes or from another meeting.
 */
export function checkSeating(plan: PlanToCheck): SeatingFinding[] {
  const hall = hallIndex(plan.geometry)
  const personOf = (id: string) => listedAs(plan.participants, id)
  const attending = attendingOf(plan.attendIds)
  const findings: SeatingFinding[] = []
  const sitting: SeatedPerson[] = []
  const seated = new Set<string>()
  for (const { seatId, participationId } of plan.seats) {
    const seat = hall.seats[hall.at.get(seatId) ?? -1]
    const person = personOf(participationId)
    seated.add(participationId)
    const name = person?.name ?? ""
    if (!seat || seat.blocked) {
      findings.push({
        code: "unusable_seat",
        severity: "blocksPublishing",
        participationIds: [participationId],
        seatIds: [seatId],
        name,
      })
    }
    if (!person || !attending.has(participationId)) {
      findings.push({
        code: "not_attending",
        severity: "blocksPublishing",
        participationIds: [participationId],
        seatIds: [seatId],
        name,
      })
    } else if (seat) sitting.push({ person, seat })
  }
  const without = plan.attendIds.filter((id) => !seated.has(id) && personOf(id))
  if (without.length > 0) {
    const names = without.slice(0, 5).map((id) => personOf(id)?.name ?? "")
    findings.push({
      code: "without_seat",
      severity: "warning",
      participationIds: without,
      seatIds: [],
      count: without.length,
      names: { list: names },
    })
  }
  const constraints = plan.constraints ?? []
  const asked = constraints.length > 0 ? askedOf(plan, constraints) : null
  findings.push(
    ...checkRanks(plan, sitting),
    ...checkParties(plan, sitting),
    ...checkTableClaims(plan, sitting),
    ...checkLeaders(plan, sitting, asked?.rules ?? []),
    ...(plan.geometry.tables.length > 0
      ? atTables(plan, sitting)
      : [
          ...checkStage(plan, sitting),
          ...asRequired(checkDelegations(plan, sitting, asked), constraints, plan),
          ...checkBlocks(plan, sitting),
          ...checkHistory(plan),
          ...emptyFront(plan, sitting),
        ]),
    ...(asked ? checkConstraints(plan, constraints, asked) : []),
  )
  return findings.sort(byGravity)
}

/** Around tables there are no delegations or rows. Only the head side has an order. */
function atTables(plan: PlanToCheck, sitting: readonly SeatedPerson[]): SeatingFinding[] {
  const room = tableRoom(plan.geometry, (seat) => !seat.blocked)
  return room ? checkAround(plan, room, sitting) : []
}

/** Empty seats between people in the first row, on the stage and in front of it; and an empty first row of a stage in use. */
function emptyFront(plan: PlanToCheck, sitting: readonly SeatedPerson[]): SeatingFinding[] {
  const heldSeats = new Set([...plan.holds, ...(plan.reserves ?? [])].map((hold) => hold.seatId))
  const areas = seatsByGivenRank(plan.customs) ? ["stage"] : ["stage", "0"]
  return areas.flatMap((area): SeatingFinding[] => {
    const front = sitting.filter(({ seat }) => seat.area === area && seat.rowIndex === 0)
    const xs = front.map(({ seat }) => seat.x)
    const deserted = area === "stage" && front.length === 0 && sitting.some(({ seat }) => seat.area === area)
    const taken = new Set(front.map(({ seat }) => seat.id))
    const empty = plan.geometry.seats.filter(
      (seat) =>
        seat.area === area &&
        seat.rowIndex === 0 &&
        !seat.blocked &&
        !seat.accessible &&
        !taken.has(seat.id) &&
        !heldSeats.has(seat.id) &&
        (deserted || (seat.x > Math.min(...xs) && seat.x < Math.max(...xs))),
    )
    if (empty.length === 0) return []
    return [
      {
        code: "empty_in_front",
        severity: area === "stage" ? "blocksPublishing" : "warning",
        participationIds: [],
        seatIds: empty.map((seat) => seat.id),
        count: empty.length,
        onStage: area === "stage" ? "yes" : "no",
      },
    ]
  })
}
