import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import type { Participant } from "@/lib/core/people/schema"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { PlanToCheck } from "../schema/plan-to-check"

/**
 * Gaps behind the first row: those who have an empty seat between them and the next of their delegation, in one row and
 * between two aisles. Seats that are kept for somebody, out of use or for wheelchairs do not count as empty.
 */
export function besideHoles(
  geometry: HallGeometry,
  { seats, holds, reserves = [] }: Pick<PlanToCheck, "seats" | "holds" | "reserves">,
  participants: readonly Participant[],
): Participant[] {
  const sitting = new Map(seats.map(({ seatId, participationId }) => [seatId, listedAs(participants, participationId)]))
  const kept = new Set([...holds, ...reserves].map(({ seatId }) => seatId))
  const found: Participant[] = []
  let last: Participant | undefined
  let afterHole = false
  for (const [at, seat] of geometry.seats.entries()) {
    if (seat.area === "stage" || seat.table || (seat.area === "0" && seat.rowIndex === 0)) continue
    const before = geometry.seats[at - 1]
    if (before?.area !== seat.area || before.rowIndex !== seat.rowIndex || before.block !== seat.block) last = undefined
    const person = sitting.get(seat.id)
    if (person) {
      if (afterHole && last?.groupId && last.groupId === person.groupId) found.push(last)
      last = person
      afterHole = false
    } else if (!seat.blocked && !seat.accessible && !kept.has(seat.id)) afterHole = true
  }
  return found
}
