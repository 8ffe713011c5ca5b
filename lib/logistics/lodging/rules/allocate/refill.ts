import {
  ALONE,
  type Board,
  COST,
  fits,
  MEN,
  priceOf,
  pullOf,
  put,
  remember,
  type Sleeper,
  type Spot,
  TAKEN,
  takeOut,
  wasteOf,
} from "./board"
import type { Draw } from "./floors"

export const oneOf = <Item>(items: readonly Item[], draw: Draw): Item | undefined =>
  items[Math.floor(draw() * items.length)]

/** Primes above any number of rooms, so that steps of such a length reach every room. */
const STRIDES = [100_003, 100_019, 100_043, 100_049, 100_057, 100_069, 100_103, 100_109]

/** Adds a room to those chosen: any one of `rooms` for which `wanted` holds. */
export function chooseRoom(rooms: readonly Spot[], chosen: Spot[], draw: Draw, wanted: (room: Spot) => boolean): void {
  const stride = oneOf(STRIDES, draw) ?? 1
  let at = Math.floor(draw() * rooms.length)
  for (let left = rooms.length; left > 0; left--, at = (at + stride) % rooms.length) {
    const room = rooms[at]
    if (room && wanted(room) && !chosen.includes(room)) return void chosen.push(room)
  }
}

/** Rooms among which to look for an empty bed. In a full house a walk through all would be longer than the step that it prepares. */
function withEmptyBed(board: Board, night: number, alsoAlone: boolean, draw: Draw): readonly Spot[] {
  const spare = board.spare[night]
  if (!spare) return board.rooms
  const { open, alone } = spare
  return alsoAlone && draw() * (open.length + alone.length) < alone.length ? alone : open
}

/** Adds up to `most` rooms: some that have a bed to spare on a night of this guest, and any others. */
export function chooseAround(board: Board, guest: Sleeper, chosen: Spot[], most: number, draw: Draw): void {
  for (let count = 1 + Math.floor(draw() * most); count > 0; count--) {
    const night = guest.from + Math.floor(draw() * (guest.to - guest.from))
    const how = draw()
    const beyond = how < 0.35 ? ALONE : TAKEN
    const before = chosen.length
    const hasBed = (room: Spot): boolean => (room.holder[night] ?? 0) < beyond && room.count[night] !== room.beds
    if (how < 0.55) chooseRoom(withEmptyBed(board, night, beyond === TAKEN, draw), chosen, draw, hasBed)
    if (chosen.length === before) chooseRoom(board.rooms, chosen, draw, () => true)
  }
}

/** An order by what makes guests hard to lodge, each time with other weights. */
function shuffle(guests: Sleeper[], first: readonly Sleeper[], draw: Draw): void {
  const bySex = (draw() - 0.5) * 8
  const alone = (draw() - 0.6) * 8
  const stepFree = draw() * 8
  const long = (draw() - 0.25) * 2
  const early = draw() < 0.4 ? 3 : 0
  const ahead = draw() < 0.5 ? 100 : 0
  const asTheyAre = draw() < 0.3 ? 3 : 0
  for (const guest of guests) {
    const kind = guest.kind === ALONE ? alone : guest.kind === MEN ? bySex / 2 : -bySex / 2
    const hard = (guest.stepFree ? stepFree : 0) + long * (guest.to - guest.from) - early * guest.from
    const home = guest.home ? asTheyAre : 0
    guest.turn = draw() + kind - hard - home - (first.includes(guest) ? ahead : 0)
  }
  guests.sort((a, b) => a.turn - b.turn)
}

const NOISES = [0, 3, 20, COST.floor * 1.5]

/**
 * One step of the search: empties these rooms, and fills them again with the same guests and some who wait. `packs`: only the use of
 * beds counts. Returns what takes the step back.
 */
export function refill(
  board: Board,
  rooms: readonly Spot[],
  waiting: readonly Sleeper[],
  packs: boolean,
  draw: Draw,
): () => void {
  const guests = [...waiting]
  for (const room of rooms) for (const guest of room.guests) if (!guest.fixed) guests.push(guest)
  shuffle(guests, waiting, draw)
  const takeBack = remember(board, guests)
  for (const guest of guests) takeOut(board, guest)
  const noise = oneOf(NOISES, draw) ?? 0
  const homesick = draw() < 0.7 ? 1 : 0.6
  for (const guest of guests) {
    let best: Spot | null = null
    let least = Number.POSITIVE_INFINITY
    const goesHome = draw() < homesick
    for (const room of rooms) {
      if (!fits(board, guest, room)) continue
      const price = packs ? wasteOf(guest, room) : priceOf(guest, room) + pullOf(guest, room)
      const drawn = room === guest.home ? (goesHome ? -1 : 2 * COST.move) : price + draw() * (noise + 0.5)
      if (drawn >= least) continue
      best = room
      least = drawn
    }
    if (best) put(board, guest, best)
  }
  board.work += 10 * guests.length + 20
  return takeBack
}
