import { groupedBy } from "@/lib/kernel/grouped"
import { ALONE, type Board, type Floor, fits, priceOf, put, type Sleeper, type Spot, takeOut } from "./board"

/** A number from 0 up to 1. */
export type Draw = () => number

const needTheSame = (a: Sleeper, b: Sleeper): boolean =>
  a.kind === b.kind && a.from === b.from && a.to === b.to && a.stepFree === b.stepFree && a.party === b.party

/** Puts each guest into the cheapest of these rooms that they fit. Returns those who were put. */
function fill(board: Board, guests: readonly Sleeper[], rooms: readonly Spot[]): Sleeper[] {
  let refused: Sleeper | null = null
  return guests.filter((guest) => {
    // The rooms only get fuller, so the answer is known. It counts as work all the same, or the search would go on for longer.
    if (refused && needTheSame(guest, refused)) {
      board.work += rooms.length
      return false
    }
    let best: Spot | null = null
    let least = Number.POSITIVE_INFINITY
    for (const room of rooms) {
      const price = fits(board, guest, room) ? priceOf(guest, room) : least
      if (price < least) {
        best = room
        least = price
      }
    }
    if (best) put(board, guest, best)
    else refused = guest
    return best !== null
  })
}

/** The floor that takes most of these guests of one delegation. Of several: one where it is already, then the one that is fullest afterwards. */
function bestFloor(board: Board, guests: readonly Sleeper[], floors: readonly Floor[], draw?: Draw): Floor | null {
  const party = guests[0]?.party
  let best: Floor | null = null
  let highest = 0
  for (const floor of floors) {
    const lodged = fill(board, guests, floor.rooms)
    const empty = floor.rooms.filter((room) => room.guests.length === 0).length
    for (const guest of lodged) takeOut(board, guest)
    if (lodged.length === 0) continue
    const known = (party?.onFloor[floor.index] ? 0.4 : 0) + (party?.inHotel[floor.hotel] ? 0.2 : 0)
    const score = lodged.length * (draw && lodged.length < guests.length ? 1 - draw() / 2 : 1) + known
    const snug = draw ? draw() * 0.2 : 0.2 / (1 + empty)
    if (score + snug > highest) {
      best = floor
      highest = score + snug
    }
  }
  return best
}

/** Those who have the fewest rooms to choose from come first. Like stays follow each other, so that they share. */
const hardestFirst = (a: Sleeper, b: Sleeper): number =>
  Number(b.stepFree) - Number(a.stepFree) ||
  Number(b.kind === ALONE) - Number(a.kind === ALONE) ||
  a.kind - b.kind ||
  a.from - b.from ||
  b.to - a.to

/** Lodges guests who wait, delegation by delegation and floor by floor: the largest first, or with `draw` in any order. */
export function fillFloors(board: Board, guests: readonly Sleeper[], floors: readonly Floor[], draw?: Draw): void {
  const parties = [...groupedBy([...guests].sort(hardestFirst), ({ party }) => party)]
    .map(([party, members]) => ({ party, members, turn: party ? (draw?.() ?? members.length) : -1 }))
    .sort((a, b) => b.turn - a.turn)
  for (const { party, members } of parties) {
    if (!party) {
      fill(
        board,
        members,
        floors.flatMap(({ rooms }) => rooms),
      )
      continue
    }
    for (let left = members; left.length > 0; left = left.filter(({ room }) => !room)) {
      const floor = bestFloor(board, left, floors, draw)
      if (!floor) break
      fill(board, left, floor.rooms)
    }
  }
}
