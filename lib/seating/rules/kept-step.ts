import { type SeatingSeat, type SeatMove, seatReason } from "../schema"
import type { SeatStep } from "../schema/step"
import type { PlanStep } from "./steps"

/** A step as it is kept for undo. `seats`: the plan before the step. */
export function keptStep(step: PlanStep, seats: readonly SeatingSeat[], settings: SettingsChange = null): SeatStep {
  if (step.kind === "lock") {
    const ids = new Set(step.participationIds)
    const changing = seats.filter((seat) => ids.has(seat.participationId) && seat.locked !== step.locked)
    return { kind: "lock", people: changing.map((seat) => seat.participationId), locked: step.locked }
  }
  const reasons = new Map(seats.map((seat) => [seat.participationId, seat.reason]))
  return {
    kind: "move",
    moves: step.moves.map(({ participationId, from, to, reason }) => [
      ...([participationId, from, to] as const),
      from === null ? null : (reasons.get(participationId) ?? null),
      to === null ? null : reason,
    ]),
    settings,
  }
}
export type SettingsChange = Extract<SeatStep, { kind: "move" }>["settings"]

/** The step that takes a kept one back, or with `redo` makes it again. */
export function turnedStep(kept: SeatStep, redo: boolean): PlanStep {
  if (kept.kind === "lock")
    return { kind: "lock", participationIds: kept.people, locked: redo ? kept.locked : !kept.locked }
  const moves = kept.moves.map(([participationId, before, after, was, is]): SeatMove => {
    const [from, to, why] = redo ? [before, after, is] : [after, before, was]
    return { participationId, from, to, reason: to === null ? null : (seatReason.safeParse(why).data ?? null) }
  })
  return { kind: "move", moves: redo ? moves : moves.reverse() }
}
