import type { FreeRun } from "./free-runs"

/** Lines of people in the order in which they sit. An empty seat is a line of one "". */
type Order = readonly (readonly string[])[]

const MOST_PASSES = 6

/** Each order that differs by one line, which is moved, turned round or both. */
function* nearbyOrders(order: Order): Generator<Order> {
  for (const [from, line] of order.entries()) {
    const others = order.toSpliced(from, 1)
    for (const moved of line.length > 1 ? [line, line.toReversed()] : [line])
      for (let to = 0; to <= others.length; to++) yield others.toSpliced(to, 0, moved)
  }
}

/**
 * Seats lines of people in a run, without empty seats between them, and returns person → seat. In a ring, the first person gets
 * the seat `first`. The order changes only as far as that lowers `cost`.
 */
export function orderSeats(
  { seats, isRing }: FreeRun,
  lines: Order,
  first: number | undefined,
  cost: (seatOf: ReadonlyMap<string, number>) => number,
): Map<string, number> {
  const laid = (order: Order, start: number) => {
    const seatOf = new Map(order.flat().map((id, at) => [id, seats[(start + at) % seats.length] as number]))
    seatOf.delete("")
    return { order, start, seatOf, cost: cost(seatOf) }
  }
  const empty = Array.from({ length: seats.length - lines.flat().length }, () => [""])
  let best = laid([...lines, ...empty], isRing ? Math.max(0, seats.indexOf(first ?? -1)) : 0)
  const consider = (order: Order, start: number): void => {
    if (best.cost === 0) return
    const other = laid(order, start)
    if (other.cost < best.cost) best = other
  }
  for (let pass = 0; pass < MOST_PASSES && best.cost > 0; pass++) {
    const before = best
    const turns = isRing ? [...seats.keys()] : [0]
    for (const start of turns) consider(before.order, start)
    const { order, start } = best
    for (const other of nearbyOrders(order)) consider(other, start)
    // A line may reach the right seats only if it is turned round and the whole ring turns too.
    if (best === before && isRing)
      for (const [at, line] of order.entries())
        for (const turn of line.length > 1 ? turns : []) consider(order.with(at, line.toReversed()), turn)
    if (best === before) break
  }
  return best.seatOf
}
