import type { SeatHallInput, SeatHold, SeatingSeat, SeatReserve } from "../schema"
import { splitParties } from "./check-tables"
import { withClosed } from "./closed-seats"
import { longestRun } from "./parties"
import { seatHall } from "./seat-hall"
import { arrangedSeats, keptSeats } from "./shared-hall"
import type { StoredPlan } from "./situation"

type Plan = Pick<StoredPlan, "seats" | "holds" | "reserves" | "hallFrom" | "away">

/** `kept` and `placed` are all seats of the plan. `unseated`: how many attendees have none. */
export type Reseated = {
  readonly kept: readonly SeatingSeat[]
  readonly placed: readonly SeatingSeat[]
  readonly holds: readonly SeatHold[]
  readonly reserves: readonly SeatReserve[]
  readonly unseated: number
}

/** Seats everybody who is not locked. */
export function seatAnew(plan: Plan, input: SeatHallInput): Reseated {
  const result = seatHall(input)
  const { holds, reserves, unseated } = result
  return { ...arrangedSeats(plan, input, result), holds, reserves, unseated: unseated.length }
}

/**
 * Seats those who have no seat, and moves nobody. A party for which no neighbouring seats are free stays unseated. The seats
 * of people who no longer come are freed.
 */
export function seatOthers(plan: Plan, input: SeatHallInput): Reseated {
  const attending = new Set(input.attendIds)
  const seats = new Map([...keptSeats(plan, input), ...plan.seats].map((seat) => [seat.participationId, seat]))
  const staying = [...seats.values()].filter(({ participationId }) => attending.has(participationId))
  if (staying.length === 0) return seatAnew(plan, input)
  const holds = plan.holds.filter(({ forParticipationId }) => attending.has(forParticipationId))
  const geometry = withClosed(
    input.geometry,
    [...holds, ...plan.reserves].map(({ seatId }) => seatId),
  )
  const result = seatHall({ ...input, geometry, locked: staying }, false)
  const kept = staying.filter(({ participationId }) => !result.voidLocks.includes(participationId))
  const split = new Set(
    splitParties(geometry, input.participants, [...kept, ...result.assignments])
      .filter((party) => party.length <= longestRun(geometry))
      .flatMap((party) => party.map(({ id }) => id)),
  )
  const placed = result.assignments
    .filter(({ participationId }) => !split.has(participationId))
    .map((seat) => ({ ...seat, locked: false }))
  const newcomers = new Set(placed.map(({ participationId }) => participationId))
  return {
    kept,
    placed,
    holds: [...holds, ...result.holds.filter(({ forParticipationId }) => newcomers.has(forParticipationId))],
    reserves: plan.reserves,
    unseated: result.unseated.length + result.assignments.length - placed.length,
  }
}
