import type { Seat } from "@/lib/core/venues/schema"

/** `formerId`: the seat that they had. `beside`: the seats of their party, or else of their colleagues. */
type Wishes = { readonly formerId?: string; readonly beside: readonly Seat[] }

/** The chair for somebody who arrives without one: their former seat, the nearest to their own people, or the last in the hall. */
export function chooseChair(free: readonly Seat[], { formerId, beside }: Wishes): Seat | undefined {
  const atTheirTable = free.filter(({ table }) => table !== undefined && beside.some((seat) => seat.table === table))
  const distance = ({ x, y }: Seat): number => Math.min(...beside.map((seat) => Math.hypot(seat.x - x, seat.y - y)))
  const nearest = (atTheirTable.length > 0 ? atTheirTable : free).toSorted((a, b) => distance(a) - distance(b))
  return free.find(({ id }) => id === formerId) ?? (beside.length > 0 ? nearest[0] : free.at(-1))
}
