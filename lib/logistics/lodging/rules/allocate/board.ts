import type { Nights } from "../../schema"
import type { Guest, GuestRoom } from "../../schema/allocation"

/** Who has a room on a night. The first two can share it with their like. */
export const MEN = 1
export const WOMEN = 2
export const ALONE = 3
export const TAKEN = 4

/** What an allocation costs beside those who are left out, gravest first. */
export const COST = {
  move: 1_000_000,
  moveOfChanged: 900_000,
  stepFreeLeftOut: 100_000,
  singleLeftOut: 50_000,
  floor: 2000,
  hotel: 200,
  stepFreeSpent: 12,
  singleSpent: 8,
  stranger: 1,
} as const

/** Walking through so many rooms costs less than keeping lists of them. Released results depend on the order of that walk. */
const FEW_ROOMS = 600

export type Floor = { readonly index: number; readonly hotel: number; readonly rooms: Spot[] }
/** A delegation. `barred`: 1 for the floors that it may not have during one attempt. */
export type Party = {
  readonly members: Sleeper[]
  readonly barred: Uint8Array
  readonly onFloor: Int32Array
  readonly inHotel: Int32Array
}

/** A room, with how many sleep in it and who has it on each night. */
export type Spot = Pick<GuestRoom, "id" | "beds" | "stepFree"> & {
  readonly floor: Floor
  readonly count: Uint8Array
  readonly holder: Uint8Array
  /** Its place in a list of `Board.spare` on each night. */
  readonly spareAt: Int32Array
  readonly guests: Sleeper[]
}

/** A guest, who needs the nights from `from` up to `to`. */
export type Sleeper = Pick<Guest, "id" | "stepFree"> & {
  readonly from: number
  readonly to: number
  readonly kind: number
  readonly party: Party | null
  readonly home: Spot | null
  readonly moveCost: number
  /** How much it counts to leave them out. Nobody who has a bed loses it so that more others get one. */
  weight: number
  fixed: boolean
  room: Spot | null
  /** Their place among those who wait, and in the order of a step. */
  waitsAt: number
  turn: number
}

/**
 * An allocation with running totals. Nights between the same arrivals and departures are one night here. `pull` falls as delegations
 * gather, also before a floor is given up: it leads the search and is no part of the result's cost.
 */
export type Board = {
  readonly guests: readonly Sleeper[]
  readonly rooms: readonly Spot[]
  readonly floors: readonly Floor[]
  readonly nights: number
  readonly waiting: Sleeper[]
  /** For each night, the rooms with an empty bed: those that can take a guest, and those that a single guest has. Empty for FEW_ROOMS. */
  readonly spare: readonly { readonly open: Spot[]; readonly alone: Spot[] }[]
  leftOut: number
  moved: number
  cost: number
  pull: number
  /** Nights of beds in rooms that are in use. */
  blocked: number
  /** How often a guest was held against a room. It limits the search, so that a result does not depend on the machine. */
  work: number
}

export function fits(board: Board, guest: Sleeper, room: Spot): boolean {
  board.work++
  if ((guest.stepFree && !room.stepFree) || guest.party?.barred[room.floor.index] === 1) return false
  for (let night = guest.from; night < guest.to; night++) {
    const holder = room.holder[night]
    if (holder !== 0 && (holder !== guest.kind || holder === ALONE || room.count[night] === room.beds)) return false
  }
  return true
}

function blockedBy(guest: Sleeper, room: Spot): number {
  let nights = 0
  for (let night = guest.from; night < guest.to; night++) if (room.count[night] === 0) nights++
  return nights * room.beds
}

/** What a guest would use up of the room. */
export const wasteOf = (guest: Sleeper, room: Spot): number =>
  blockedBy(guest, room) +
  (room.stepFree && !guest.stepFree ? COST.stepFreeSpent : 0) +
  (room.beds === 1 && guest.kind !== ALONE ? COST.singleSpent : 0)

/** What it adds to the cost to put a guest who waits into the room. */
export function priceOf(guest: Sleeper, room: Spot): number {
  const { party, home } = guest
  let price = wasteOf(guest, room) + (home && home !== room ? guest.moveCost : 0)
  for (const other of room.guests)
    if (other.party !== party && other.from < guest.to && guest.from < other.to) price += COST.stranger
  if (party?.onFloor[room.floor.index] === 0) price += COST.floor
  if (party?.inHotel[room.floor.hotel] === 0) price += COST.hotel
  return price
}

export const pullOf = ({ party }: Sleeper, room: Spot): number =>
  party ? Math.round(COST.floor / 2 / Math.sqrt(1 + (party.onFloor[room.floor.index] ?? 0))) : 0

const priceOfWaiting = (guest: Sleeper): number =>
  (guest.stepFree ? COST.stepFreeLeftOut : 0) + (guest.kind === ALONE ? COST.singleLeftOut : 0)

function addTotals(board: Board, guest: Sleeper, room: Spot, sign: 1 | -1): void {
  board.cost += sign * (priceOf(guest, room) - priceOfWaiting(guest))
  board.pull += sign * pullOf(guest, room)
  board.blocked += sign * blockedBy(guest, room)
  board.leftOut -= sign * guest.weight
  if (guest.home && guest.home !== room) board.moved += sign
}

/** The list in which the room belongs on this night, if any. */
function spareListOf({ spare }: Pick<Board, "spare">, room: Spot, night: number): Spot[] | undefined {
  if (spare.length === 0 || room.count[night] === room.beds || room.holder[night] === TAKEN) return undefined
  return room.holder[night] === ALONE ? spare[night]?.alone : spare[night]?.open
}

function relist(room: Spot, night: number, from: Spot[] | undefined, to: Spot[] | undefined): void {
  if (from === to) return
  const last = from?.pop()
  if (from && last && last !== room) {
    const at = room.spareAt[night] ?? 0
    from[at] = last
    last.spareAt[night] = at
  }
  if (to) room.spareAt[night] = to.push(room) - 1
}

function addGuest(board: Board, guest: Sleeper, room: Spot, sign: 1 | -1): void {
  for (let night = guest.from; night < guest.to; night++) {
    const listed = spareListOf(board, room, night)
    const count = (room.count[night] ?? 0) + sign
    room.count[night] = count
    room.holder[night] = count === 0 ? 0 : guest.kind
    relist(room, night, listed, spareListOf(board, room, night))
  }
  if (!guest.party) return
  const { onFloor, inHotel } = guest.party
  onFloor[room.floor.index] = (onFloor[room.floor.index] ?? 0) + sign
  inHotel[room.floor.hotel] = (inHotel[room.floor.hotel] ?? 0) + sign
}

/** The guest must wait, and fit. */
export function put(board: Board, guest: Sleeper, room: Spot): void {
  addTotals(board, guest, room, 1)
  addGuest(board, guest, room, 1)
  room.guests.push(guest)
  guest.room = room
  const last = board.waiting.pop()
  if (!last || last === guest) return
  board.waiting[guest.waitsAt] = last
  last.waitsAt = guest.waitsAt
}

export function takeOut(board: Board, guest: Sleeper): void {
  const { room } = guest
  if (!room) return
  const last = room.guests.pop()
  if (last && last !== guest) room.guests[room.guests.indexOf(guest)] = last
  addGuest(board, guest, room, -1)
  addTotals(board, guest, room, -1)
  guest.room = null
  guest.waitsAt = board.waiting.push(guest) - 1
}

/** Returns what puts these guests back where they are now. */
export function remember(board: Board, guests: readonly Sleeper[]): () => void {
  const rooms = guests.map(({ room }) => room)
  return () => {
    guests.forEach((guest, at) => {
      if (guest.room !== rooms[at]) takeOut(board, guest)
    })
    guests.forEach((guest, at) => {
      const room = rooms[at]
      if (room && !guest.room) put(board, guest, room)
    })
  }
}

function made<Value>(known: Map<string, Value>, key: string, make: (index: number) => Value): Value {
  const value = known.get(key) ?? make(known.size)
  known.set(key, value)
  return value
}

/** The board on which everybody waits. */
export function boardOf(given: readonly Guest[], offered: readonly GuestRoom[]): Board {
  const stays: readonly Nights[] = [...given, ...offered.flatMap(({ taken = [] }) => taken)]
  const days = [...new Set(stays.flatMap(({ arrivesOn, leavesOn }) => [arrivesOn, leavesOn]))].sort()
  const nightOf = new Map(days.map((day, at) => [day, at]))
  const hotels = new Map<string, number>()
  const floors = new Map<string, Floor>()
  const spare = offered.length > FEW_ROOMS ? days.map(() => ({ open: [], alone: [] })) : []
  const rooms = offered.map(({ id, hotelId, floor: name, beds, stepFree, taken = [] }): Spot => {
    const hotel = made(hotels, hotelId, (index) => index)
    const floor = made(floors, `${hotel} ${name}`, (index) => ({ index, hotel, rooms: [] }))
    const count = new Uint8Array(days.length)
    const holder = new Uint8Array(days.length)
    for (const { arrivesOn, leavesOn } of taken) holder.fill(TAKEN, nightOf.get(arrivesOn), nightOf.get(leavesOn))
    const room = { id, beds, stepFree, floor, count, holder, spareAt: new Int32Array(days.length), guests: [] }
    for (const night of days.keys()) relist(room, night, undefined, spareListOf({ spare }, room, night))
    floor.rooms.push(room)
    return room
  })
  const roomOf = new Map(rooms.map((room) => [room.id, room]))
  const parties = new Map<string, Party>()
  const newParty = (): Party => ({
    members: [],
    barred: new Uint8Array(floors.size),
    onFloor: new Int32Array(floors.size),
    inHotel: new Int32Array(hotels.size),
  })
  const guests = given.map((guest, at) => {
    const sleeper: Sleeper = {
      id: guest.id,
      stepFree: guest.stepFree,
      from: nightOf.get(guest.arrivesOn) ?? 0,
      to: nightOf.get(guest.leavesOn) ?? 0,
      kind: guest.single ? ALONE : guest.sex === "MALE" ? MEN : WOMEN,
      party: guest.group === "" ? null : made(parties, guest.group, newParty),
      home: roomOf.get(guest.roomId ?? "") ?? null,
      moveCost: guest.hold === "changed" ? COST.moveOfChanged : COST.move,
      weight: 1,
      fixed: guest.hold === "fixed",
      room: null,
      waitsAt: at,
      turn: 0,
    }
    sleeper.party?.members.push(sleeper)
    return sleeper
  })
  const totals = { leftOut: guests.length, moved: 0, cost: 0, pull: 0, blocked: 0, work: 0 }
  return { guests, rooms, floors: [...floors.values()], nights: days.length, waiting: [...guests], spare, ...totals }
}
