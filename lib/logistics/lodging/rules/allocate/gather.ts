import { type Board, COST, remember, type Sleeper, type Spot, takeOut } from "./board"
import { type Draw, fillFloors } from "./floors"
import { chooseAround, oneOf, refill } from "./refill"

/** The work of the search grows more slowly beyond so many guests, and goes to those who are placed worst. */
export const MOST_COUNTED = 1200

/** Lodging a larger delegation anew would use up all the work in one step. */
const LARGEST_PARTY = 500

const add = <Item>(items: Item[], item: Item | null | undefined): void => {
  if (item && !items.includes(item)) items.push(item)
}

/** Refills a guest's room with the one they had before, or with some on the floor of another of their delegation. */
function amongRooms(board: Board, guest: Sleeper, draw: Draw): () => void {
  const rooms: Spot[] = []
  const waiting: Sleeper[] = guest.room ? [] : [guest]
  add(rooms, guest.room)
  add(rooms, guest.home)
  // Those who have taken each other's rooms can only go back together.
  for (let at = 0; at < rooms.length && rooms.length < 6; at++)
    for (const other of rooms[at]?.guests ?? []) if (draw() < 0.8) add(rooms, other.home)
  const floor = oneOf(guest.party?.members ?? [], draw)?.room?.floor
  if (floor && draw() < 0.8) for (let count = draw() * 3; count > 0; count--) add(rooms, oneOf(floor.rooms, draw))
  // A delegation gives up a floor only when all its guests there leave together.
  if (draw() < 0.3)
    for (const { room } of guest.party?.members ?? [])
      if (rooms.length < 9 && room?.floor === guest.room?.floor) add(rooms, room)
  if (rooms.length < 2 || draw() < 0.5) chooseAround(board, guest, rooms, 3, draw)
  if (draw() < 0.5) for (let count = draw() * 3; count > 0; count--) add(waiting, oneOf(board.waiting, draw))
  return refill(board, rooms, waiting, false, draw)
}

/** Lodges a guest's delegation anew, together with one to three others. */
function amongFloors(board: Board, guest: Sleeper, movable: readonly Sleeper[], draw: Draw): () => void {
  const parties = [guest.party]
  for (let count = draw() * 3; count > 0; count--) {
    const neighbour = oneOf(oneOf(guest.room?.floor.rooms ?? [], draw)?.guests ?? [], draw)
    add(parties, (neighbour && draw() < 0.5 ? neighbour : oneOf(movable, draw))?.party)
  }
  const guests = parties.flatMap((party) => party?.members ?? []).filter(({ home, room }) => !home && room)
  const floors = [...new Set(guests.flatMap(({ room }) => room?.floor ?? []))]
  for (let count = 0; count < 3; count++) add(floors, oneOf(board.floors, draw))
  const takeBack = remember(board, guests)
  for (const member of guests) takeOut(board, member)
  fillFloors(board, guests, floors, draw() < 0.5 ? draw : undefined)
  board.work += 20 + 3 * guests.length * floors.length
  return takeBack
}

/** Those who are not simply in the room they had. */
const movableOf = ({ guests }: Board): Sleeper[] => guests.filter(({ room, home }) => !home || room !== home)

/** How many of their delegation are on a guest's floor. It is 0 for those who wait or have moved, and infinite where all are together. */
function companyOf({ party, room, home }: Sleeper): number {
  if (!room || home) return 0
  const company = party?.onFloor[room.floor.index] ?? 0
  return party && company < party.members.length ? company : Number.POSITIVE_INFINITY
}

/** Draws one guest for each MOST_COUNTED, and returns the one with the least company. */
function straggler(movable: readonly Sleeper[], draw: Draw): Sleeper | undefined {
  let found = oneOf(movable, draw)
  for (let left = movable.length - MOST_COUNTED; left > 0; left -= MOST_COUNTED) {
    const other = oneOf(movable, draw)
    if (found && other && companyOf(other) < companyOf(found)) found = other
  }
  return found
}

/** Nobody has moved or waits, and each delegation has one floor. */
export const isSettled = ({ moved, waiting, guests }: Board): boolean =>
  moved + waiting.length === 0 &&
  guests.every(({ party, room }) => !party || !room || party.onFloor[room.floor.index] === party.members.length)

/**
 * Lowers the cost without leaving out more: moves first, then floors, then what is spent of the rooms. It ends when `patience` work has
 * saved no floor, or after `most` work.
 */
export function gather(board: Board, patience: number, most: number, draw: Draw): void {
  const begun = board.work
  let movable = movableOf(board)
  let best = { leftOut: board.leftOut, cost: board.cost }
  let restore = remember(board, board.guests)
  const endOf = (): number => Math.min(begun + most, board.work + (isSettled(board) ? patience / 20 : patience))
  let end = endOf()
  let onFloors = 0
  // A few guests need a push out of a dead end. Many would only be disturbed by it.
  const kicks = Math.min(0.2, 60 / movable.length ** 2)
  while (board.work < end) {
    const guest = straggler(movable, draw)
    if (!guest) break
    const before = { leftOut: board.leftOut, cost: board.cost + board.pull, work: board.work, moved: board.moved }
    const isSmall = guest.party !== null && guest.party.members.length <= LARGEST_PARTY
    const wholeParty = isSmall && onFloors < (board.work - begun) / 3
    const takeBack = wholeParty ? amongFloors(board, guest, movable, draw) : amongRooms(board, guest, draw)
    if (wholeParty) onFloors += board.work - before.work
    if (board.leftOut < best.leftOut || (board.leftOut === best.leftOut && board.cost < best.cost)) {
      if (board.leftOut < best.leftOut || board.cost < best.cost - COST.floor / 2) end = endOf()
      best = { leftOut: board.leftOut, cost: board.cost }
      restore = remember(board, board.guests)
    } else {
      const allowed = draw() < kicks ? (board.moved > 0 && draw() < 0.2 ? COST.move : 0) + 2 * COST.floor : 0
      const isWorse = board.cost + board.pull > before.cost + allowed || board.cost > best.cost + 2.5 * COST.move
      if (board.leftOut > before.leftOut || isWorse) {
        takeBack()
        continue
      }
    }
    if (board.moved + before.moved > 0 && draw() < 0.2) movable = movableOf(board)
  }
  restore()
}
