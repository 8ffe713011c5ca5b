import { type Board, COST, type Party, remember, takeOut } from "./board"
import { type Draw, fillFloors } from "./floors"
import { pack } from "./pack"
import { oneOf } from "./refill"

const floorsOf = ({ barred }: Party, state: 0 | 1): number[] => [...barred.keys()].filter((at) => barred[at] === state)

/** Bars each delegation from all floors but its own, takes one floor from one of them, and lets a few exchange theirs. */
function barFloors(parties: readonly Party[], spread: Party, draw: Draw): void {
  for (const { barred, onFloor } of parties) barred.set(onFloor.map((count) => Number(count === 0)))
  const lose = (party: Party): number => {
    const first = oneOf(floorsOf(party, 0), draw) ?? 0
    const other = oneOf(floorsOf(party, 0), draw) ?? 0
    const floor = (party.onFloor[first] ?? 0) < (party.onFloor[other] ?? 0) ? first : other
    party.barred[floor] = 1
    return floor
  }
  let freed = lose(spread)
  while (draw() < 0.7) {
    const party = oneOf(parties, draw) ?? spread
    const gained = party.barred[freed] === 1 && draw() < 0.6 ? freed : oneOf(floorsOf(party, 1), draw)
    if (gained === undefined || floorsOf(party, 0).length === 0) continue
    freed = lose(party)
    party.barred[gained] = 0
  }
  // Now and then another floor is given back. That saves none, but leads to allocations from which one can be saved.
  if (draw() < 0.4) {
    const party = oneOf(parties, draw) ?? spread
    party.barred[oneOf(floorsOf(party, 1), draw) ?? 0] = 0
  }
}

/**
 * Saves floors that can only be saved by packing all rooms anew: it allows the delegations one floor fewer, and tries to lodge as
 * many as before. It ends when `patience` work has saved none.
 */
export function squeeze(board: Board, patience: number, draw: Draw): void {
  const parties = [...new Set(board.guests.map(({ party }) => party))].filter((party) => party !== null)
  let best = { leftOut: board.leftOut, cost: board.cost, restore: remember(board, board.guests) }
  for (let end = board.work + patience; board.work < end; ) {
    const spread = oneOf(
      parties.filter(({ onFloor }) => onFloor.filter((count) => count > 0).length > 1),
      draw,
    )
    if (!spread) break
    const { leftOut, cost } = best
    const restore = remember(board, board.guests)
    barFloors(parties, spread, draw)
    for (const guest of board.guests)
      if (guest.room && guest.party?.barred[guest.room.floor.index]) takeOut(board, guest)
    fillFloors(board, board.waiting, board.floors, draw)
    pack(board, leftOut, 150 * board.guests.length, draw)
    for (const { barred } of parties) barred.fill(0)
    if (board.leftOut < leftOut || (board.leftOut === leftOut && board.cost < cost)) {
      if (board.leftOut < leftOut || board.cost < cost - COST.floor / 2) end = board.work + patience
      best = { leftOut: board.leftOut, cost: board.cost, restore: remember(board, board.guests) }
    } else if (board.leftOut > leftOut || board.cost > cost + COST.floor / 2) restore()
    board.work += 3 * board.guests.length
  }
  best.restore()
}
