import type { SeatingPerson, SeatingPlanDto } from "../schema"
import type { PlaceIndex } from "../schema/placing"
import { zoneOrder } from "./zone-order"

/** Seats within this distance to the left or right count as beside, in front or behind (seat units). */
const NEAR = 2

/**
 * True when the person would sit among others without any member of their own delegation beside, in front or behind.
 * Always false on the stage, and where nobody sits nearby.
 */
export function strays(
  { seatOf, rows, taken }: PlaceIndex,
  groupOf: (participationId: string) => string | null | undefined,
  participationId: string,
  to: string,
): boolean {
  const groupId = groupOf(participationId)
  const seat = seatOf.get(to)
  if (!groupId || !seat || seat.area === "stage") return false
  const around = [-1, 0, 1].flatMap((step) =>
    (rows.get(`${seat.area}/${seat.rowIndex + step}`) ?? []).filter((other) => Math.abs(other.x - seat.x) < NEAR),
  )
  const others = around
    .flatMap((other) => taken.get(other.id)?.participationId ?? [])
    .filter((id) => id !== participationId)
  return others.length > 0 && others.every((id) => groupOf(id) !== groupId)
}

/** Why a participant has no seat; null: unknown. */
export function whyUnseated(
  { away, settings }: Pick<SeatingPlanDto, "away" | "settings">,
  person: Pick<SeatingPerson, "id" | "category">,
  isFull: boolean,
): "away" | "no_seat_left" | "not_in_zones" | null {
  if (away.includes(person.id)) return "away"
  if (isFull) return "no_seat_left"
  return zoneOrder(settings).includes(person.category) ? null : "not_in_zones"
}
