import type { SeatingSeat, SeatMove } from "../schema"
import { afterMoves } from "./moves"
import { comparePlans } from "./plan-differences"

/** One step: people change seats, or seats are locked or unlocked. */
export type PlanStep =
  | { kind: "move"; moves: readonly SeatMove[] }
  | { kind: "lock"; participationIds: readonly string[]; locked: boolean }

/** Applies a step. Seats it does not change stay the same objects. */
export function afterStep(seats: readonly SeatingSeat[], step: PlanStep): readonly SeatingSeat[] {
  if (step.kind === "move") return afterMoves(seats, step.moves)
  const ids = new Set(step.participationIds)
  return seats.map((seat) =>
    ids.has(seat.participationId) && seat.locked !== step.locked ? { ...seat, locked: step.locked } : seat,
  )
}

/** True when the step changes nothing. */
export const isEmptyStep = (step: PlanStep): boolean =>
  step.kind === "move" ? step.moves.length === 0 : step.participationIds.length === 0

/** A step made on this page. `revision`: the plan's revision after it, null until the server has answered. */
export type MadeStep = { readonly step: PlanStep; readonly revision: number | null }

/** The plan on screen: as read by the page, plus own steps it does not contain yet. */
export const withSteps = (
  plan: { readonly revision: number; readonly seats: readonly SeatingSeat[] },
  made: readonly MadeStep[],
): readonly SeatingSeat[] =>
  made
    .filter(({ revision }) => revision === null || revision > plan.revision)
    .reduce((seats, { step }) => afterStep(seats, step), plan.seats)

/** The seats that changed: somebody left, joined or moved. */
export function changedSeats(before: readonly SeatingSeat[], after: readonly SeatingSeat[]): string[] {
  const { moved, came, left } = comparePlans(before, after, [])
  return [...moved, ...came, ...left].flatMap((move) => [move.before, move.after]).filter((seatId) => seatId !== null)
}
