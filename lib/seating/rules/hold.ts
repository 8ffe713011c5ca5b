import type { Participant } from "@/lib/core/people/schema"
import type { SeatHold, SeatTaken } from "../schema"
import type { GridSeat } from "./grid"

/** A seat behind or in front counts as this much farther away than one beside. */
const OTHER_ROW = 3

/** The seats still kept: somebody may have been seated on one since. */
export function openHolds<Kept extends { seatId: string }>(
  kept: readonly Kept[],
  taken: readonly Pick<SeatTaken, "seatId">[],
): Kept[] {
  if (kept.length === 0) return []
  const seated = new Set(taken.map(({ seatId }) => seatId))
  return kept.filter(({ seatId }) => !seated.has(seatId))
}

/** Reserves the free seats nearest to a person for their companions, and removes them from `free`. */
export function holdBeside(person: Participant, place: GridSeat, free: Set<GridSeat>, holds: SeatHold[]): void {
  for (let n = 0; n < person.companions; n++) {
    let best: { one: GridSeat; way: number } | null = null
    for (const candidate of free) {
      const rows = Math.abs(candidate.row - place.row)
      const way = Math.abs(candidate.seat.x - place.seat.x) + rows * OTHER_ROW
      if (!best || way < best.way - 0.01) best = { one: candidate, way }
    }
    if (!best) return
    free.delete(best.one)
    holds.push({ seatId: best.one.seat.id, forParticipationId: person.id })
  }
}
