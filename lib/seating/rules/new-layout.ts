import { atRoundTable } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SeatingSeat } from "../schema"
import type { StoredPlan } from "./situation"

type Placed = Pick<StoredPlan, "holds" | "reserves" | "closed" | "tables">

/** The ids of the seats that a change of layout leaves. A seat in a row does not become a chair at a table. */
export function seatsKept(before: HallGeometry, after: HallGeometry): Set<string> {
  const was = new Map(before.seats.map((seat) => [seat.id, atRoundTable(seat)]))
  return new Set(after.seats.filter((seat) => was.get(seat.id) === atRoundTable(seat)).map(({ id }) => id))
}

export const seatsLost = (seats: readonly SeatingSeat[], kept: ReadonlySet<string>): SeatingSeat[] =>
  seats.filter(({ seatId }) => !kept.has(seatId))

/** What a plan says of seats and tables, without those that are gone. */
export function withoutLostPlaces<Plan extends Placed>(
  plan: Plan,
  kept: ReadonlySet<string>,
  after: HallGeometry,
): Plan {
  const tableIds = new Set(after.tables.map(({ id }) => id))
  const stands = ({ tableId }: { tableId: string }): boolean => tableIds.has(tableId)
  const { diets, reserved } = plan.tables
  return {
    ...plan,
    holds: plan.holds.filter(({ seatId }) => kept.has(seatId)),
    reserves: plan.reserves.filter(({ seatId }) => kept.has(seatId)),
    closed: plan.closed.filter((seatId) => kept.has(seatId)),
    tables: { ...plan.tables, diets: diets.filter(stands), ...(reserved && { reserved: reserved.filter(stands) }) },
  }
}
