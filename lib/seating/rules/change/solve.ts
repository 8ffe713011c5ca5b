import type { SeatingCustoms } from "../../schema"
import type { AreaMethod } from "../../schema/change"
import { closeRostrum, pullRostrum } from "./close-rostrum"
import { closeUp, leaveGap, pullReserve } from "./close-up"
import { gapsOf, type Line, type LinePlacement, movedCards } from "./line"
import { obeysParity, rearrangeRow } from "./parity"

/** One way to handle a row or block, with its effects. */
export type Way = {
  method: AreaMethod
  placed: LinePlacement
  moved: number
  gaps: string[]
  outOfOrder: string[]
  /** Violations of hard rules: somebody without a seat, a rostrum row that breaks the parity rule. */
  errors: number
}

type Hall = { axis: number; customs: SeatingCustoms }

/** The ways to handle one line by method, each computed once on first use. */
export type Ways = (method: AreaMethod) => Way | null

export function waysOf(line: Line, hall: Hall): Ways {
  const known = new Map<AreaMethod, Way | null>()
  return (method) => {
    const old = known.get(method)
    if (old !== undefined) return old
    const way = wayOf(line, method, hall)
    known.set(method, way)
    return way
  }
}

/** Handles a line by one method; null when the method has no solution (e.g. the row is too short). */
function wayOf(line: Line, method: AreaMethod, { axis, customs }: Hall): Way | null {
  const placed = placedBy(line, method, axis, customs)
  if (!placed) return null
  const moved = movedCards(line, placed)
  const gaps = gapsOf(line, placed)
  const keepsOrder =
    method === "closeUp" || method === "reseat" || (line.rostrum !== null && obeysParity(line, placed, customs))
  const outOfOrder = keepsOrder ? [] : jumped(line, placed)
  const without = line.order.length - placed.size
  const errors = without + (obeysParity(line, placed, customs) ? 0 : 1)
  return { method, placed, moved, gaps, outOfOrder, errors }
}

/** Newcomers and people with a new seat, who are out of order when the method ignores the order. */
const jumped = (line: Line, placed: LinePlacement): string[] =>
  line.order.filter((id) => placed.has(id) && line.at.get(id) !== placed.get(id))

function placedBy(line: Line, method: AreaMethod, axis: number, customs: SeatingCustoms): LinePlacement | null {
  switch (method) {
    case "leaveGap":
      return leaveGap(line)
    case "closeUp":
      return line.rostrum ? closeRostrum(line) : closeUp(line)
    case "pullReserve":
      return line.rostrum ? pullRostrum(line) : pullReserve(line)
    case "reseat":
      return line.rostrum ? rearrangeRow(line, axis, customs) : closeUp(line)
  }
}

export const LOCAL: readonly AreaMethod[] = ["closeUp", "reseat", "pullReserve", "leaveGap"]

/**
 * The way that changes least without harm: fewest errors, then fewest gaps and people out of order, then fewest cards.
 * Of equal ways, the one that keeps the order.
 */
export function bestWay(line: Line, ways: Ways): Way {
  let best: Way | null = null
  for (const method of LOCAL) {
    // Seating a single block again gives the same result as closing it up.
    const way = method === "reseat" && !line.rostrum ? null : ways(method)
    if (way && (!best || before(way, best))) best = way
  }
  return (
    best ?? { method: "leaveGap", placed: new Map(), moved: 0, gaps: [], outOfOrder: [], errors: line.order.length }
  )
}

function before(a: Way, b: Way): boolean {
  if (a.errors !== b.errors) return a.errors < b.errors
  const harm = (way: Way): number => way.gaps.length + way.outOfOrder.length
  return harm(a) === harm(b) ? a.moved < b.moved : harm(a) < harm(b)
}
