import { isSubset } from "@/lib/core/meetings/rules/holds"
import { rivalryIn } from "@/lib/schedule/conflicts/rules/for-all"
import type { OrderPair } from "@/lib/schedule/conflicts/rules/order/order-pairs"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import { tooLate } from "./clash"
import type { Piece, Tie } from "./pieces"

/** Whether somebody is at both, and whether somebody is required at both. */
function sharing({ slot: a }: Piece, { slot: b }: Piece): Pick<Tie, "shared" | "hard"> {
  let i = 0
  let j = 0
  let shared = false
  let needA = false
  let needB = false
  while (i < a.people.length && j < b.people.length && !(needA && needB)) {
    const person = a.people[i] as number
    const other = b.people[j] as number
    if (person === other) {
      shared = true
      needA ||= !a.optional?.has(person)
      needB ||= !b.optional?.has(person)
    }
    if (person <= other) i += 1
    if (other <= person) j += 1
  }
  return { shared, hard: needA && needB && !a.tentative && !b.tentative }
}

/**
 * What each two pieces have to do with each other, found out once; null when they only meet where they want the same room.
 * `tolerated`: pairs ("a b") whose conflict may stay.
 */
export function tiesOf(
  pieces: readonly Piece[],
  orders: readonly OrderPair[],
  prepared: Prepared,
  tolerated: ReadonlySet<string> = new Set(),
): (i: number, j: number) => Tie | null {
  const { tree, peopleOf } = prepared
  const areRivals = rivalryIn(prepared)
  const order = new Map(orders.map((pair) => [`${pair.before} ${pair.after}`, pair]))
  const known: (Tie | null | undefined)[] = new Array(pieces.length ** 2)
  const covered = (inner: string, outer: string): boolean =>
    peopleOf(outer).length === 0 || isSubset(peopleOf(inner), peopleOf(outer))
  // A conflict that may stay, such as a short way, does not free two meetings from an order that they keep today.
  const orderOf = (first: Piece, then: Piece, loose: boolean): OrderPair | null => {
    const pair = order.get(`${first.id} ${then.id}`) ?? null
    return loose && tooLate(pair, first.now, first.now.from + first.length, then.now) ? null : pair
  }
  const make = (a: Piece, b: Piece): Tie | null => {
    const x = a.slot.meeting
    const y = b.slot.meeting
    const inside = tree.ancestorsOf(a.id).includes(b.id) ? 1 : tree.ancestorsOf(b.id).includes(a.id) ? -1 : 0
    const loose = tolerated.has(`${a.id} ${b.id}`) || tolerated.has(`${b.id} ${a.id}`)
    const siblings = x !== null && y !== null && x.parentId !== null && x.parentId === y.parentId
    const tie: Tie = {
      ...(loose ? { shared: false, hard: false } : sharing(a, b)),
      rivals: x !== null && y !== null && areRivals(a.id, b.id),
      inside,
      covered: inside !== 0 && (inside === 1 ? covered(a.id, b.id) : covered(b.id, a.id)),
      before: orderOf(a, b, loose),
      after: orderOf(b, a, loose),
      inStep: siblings && a.now.from === b.now.from && a.length === b.length,
    }
    return tie.shared || tie.rivals || inside !== 0 || tie.before || tie.after || tie.inStep ? tie : null
  }
  return (i, j) => {
    const at = i * pieces.length + j
    let tie = known[at]
    if (tie === undefined) {
      tie = make(pieces[i] as Piece, pieces[j] as Piece)
      known[at] = tie
    }
    return tie
  }
}
