import { dayAfter } from "@/lib/kernel/when/days"
import type { Allocation, Guest, GuestRoom } from "@/lib/logistics/lodging/schema/allocation"
import { pickerOf, randomOf } from "../random"

export type Problem = { guests: Guest[]; rooms: GuestRoom[] }

export const night = (number: number): string => dayAfter("2027-01-11", number)
export const NIGHTS = [0, 1, 2, 3, 4].map(night)

export const guest = (id: string, more: Partial<Guest> = {}): Guest => ({
  id,
  sex: "MALE",
  group: "",
  single: false,
  stepFree: false,
  arrivesOn: night(0),
  leavesOn: night(4),
  ...more,
})
export const room = (id: string, beds: number, more: Partial<GuestRoom> = {}): GuestRoom => ({
  id,
  hotelId: "云溪宾馆",
  floor: id.slice(0, -2),
  beds,
  stepFree: false,
  ...more,
})

function shuffled<Item>(items: Item[], random: (below: number) => number): Item[] {
  return items
    .map((item) => ({ item, turn: random(1e9) }))
    .sort((a, b) => a.turn - b.turn)
    .map(({ item }) => item)
}

/** Anything may happen: rooms of one to four beds, stays of any length, and often too few beds. */
export function anyProblem(seed: number, guests: number, rooms: number, floors = 2, groups = 3): Problem {
  const random = randomOf(seed)
  const pick = pickerOf(random)
  return {
    rooms: Array.from({ length: rooms }, (_, at) =>
      room(String(100 * (1 + (at % floors)) + at), pick([1, 2, 2, 2, 3, 4]), { stepFree: random(4) === 0 }),
    ),
    guests: Array.from({ length: guests }, (_, at) => {
      const from = pick([0, 0, 0, 1, 2, 3])
      const nights = { arrivesOn: night(from), leavesOn: night(random(2) ? 4 : from + 1 + random(4 - from)) }
      const needs = { single: random(7) === 0, stepFree: random(9) === 0 }
      return guest(`g${at}`, { sex: pick(["MALE", "FEMALE"]), group: `团${random(groups)}`, ...needs, ...nights })
    }),
  }
}

/** A session in twin rooms, 28 to a floor: delegations of about 40, a quarter women, some singles and some short stays. */
export function sessionProblem(seed: number, guests: number, rooms: number): Problem {
  const random = randomOf(seed)
  return {
    rooms: Array.from({ length: rooms }, (_, at) =>
      room(String(100 * (1 + (Math.floor(at / 28) % 12)) + (at % 28) + 1), 2, {
        id: `r${at}`,
        hotelId: `宾馆${Math.floor(at / 336)}`,
        stepFree: at % 28 === 0,
      }),
    ),
    guests: Array.from({ length: guests }, (_, at) =>
      guest(`g${at}`, {
        sex: random(4) === 0 ? "FEMALE" : "MALE",
        group: `团${random(Math.round(guests / 40))}`,
        single: at % 20 === 0,
        stepFree: at % 100 === 7,
        arrivesOn: night(random(8) === 0 ? 1 : 0),
        leavesOn: night(random(8) === 0 ? 3 : 4),
      }),
    ),
  }
}

/** A session that fills twin rooms to the last bed on every night. The number of guests must be even. */
export function fullSession(seed: number, count: number): Problem {
  const { guests, rooms } = sessionProblem(seed, count, count / 2)
  return { rooms, guests: guests.map(({ id, group }, at) => guest(id, { group, sex: at % 8 < 2 ? "FEMALE" : "MALE" })) }
}

/** Everybody can be lodged, but only with every bed in use on every night. `turns`: some beds change hands during the session. */
export function fullHouse(seed: number, count: number, turns: boolean): Problem {
  const random = randomOf(seed)
  const pick = pickerOf(random)
  const rooms = Array.from({ length: count }, (_, at) =>
    room(String(100 * (1 + Math.floor(at / 20)) + (at % 20)), pick([1, 2, 2, 2, 3, 3, 4]), {
      stepFree: random(10) === 0,
    }),
  )
  const cut = (from: number, to: number): [number, number][] => {
    const at = turns && to - from > 1 && random(3) === 0 ? from + 1 + random(to - from - 1) : from
    return at === from ? [[from, to]] : [[from, at], ...cut(at, to)]
  }
  const guests = rooms.flatMap(({ beds, stepFree }) =>
    cut(0, 4).flatMap(([first, last]) => {
      const like = { sex: pick(["MALE", "MALE", "FEMALE"] as const), single: beds === 1 && random(3) > 0 }
      return Array.from({ length: beds }, () => cut(first, last))
        .flat()
        .map(([from, to]) => ({
          ...like,
          stepFree: stepFree && random(2) === 0,
          arrivesOn: night(from),
          leavesOn: night(to),
        }))
    }),
  )
  return {
    rooms: shuffled(rooms, random),
    guests: shuffled(guests, random).map((one, at) =>
      guest(`g${at}`, { ...one, group: `团${random(1 + count / 15)}` }),
    ),
  }
}

/** Whether these guests may have the room together. It shares no code with the rules. */
export const mayShare = (there: readonly Guest[], { beds, stepFree }: GuestRoom): boolean =>
  there.every((one) => stepFree || !one.stepFree) &&
  NIGHTS.every((day) => {
    const sleeping = there.filter(({ arrivesOn, leavesOn }) => arrivesOn <= day && day < leavesOn)
    const isAlike = sleeping.every(({ single, sex }) => !single && sex === sleeping[0]?.sex)
    return sleeping.length <= beds && (sleeping.length < 2 || isAlike)
  })

/** What it is worth to lodge a guest, in floors. Of two for one bed, it goes to the one who needs a step-free or a single room. */
export const worthOf = ({ stepFree, single }: Guest): number => 1000 + 50 * Number(stepFree) + 25 * Number(single)

/** Null for an allocation that breaks a rule. `floors`: added up over the delegations. */
export function scoreOf({ guests, rooms }: Problem, allocation: Allocation) {
  const inRooms = rooms.map((one) => ({ one, there: guests.filter(({ id }) => allocation.get(id) === one.id) }))
  if (!inRooms.every(({ one, there }) => mayShare(there, one))) return null
  const floors = inRooms.flatMap(({ one, there }) => there.map(({ group }) => `${group} ${one.hotelId} ${one.floor}`))
  return {
    lodged: inRooms.reduce((sum, { there }) => sum + there.length, 0),
    moved: guests.filter(({ id, roomId }) => roomId && allocation.get(id) !== roomId).length,
    floors: new Set(floors).size,
    worth: guests.reduce((sum, one) => sum + (allocation.has(one.id) ? worthOf(one) : 0), -new Set(floors).size),
  }
}

/** Calls `visit` with every allocation that keeps the rules. */
export function everyAllocation({ guests, rooms }: Problem, visit: (allocation: Allocation) => void): void {
  const allocation = new Map<string, string>()
  // The guests of a room are the bits of a number, so that each set of them is judged once.
  const there = rooms.map(() => 0)
  const sets = Array.from({ length: 2 ** guests.length }, (_, bits) => guests.filter((_, at) => bits & (1 << at)))
  const fits = rooms.map((offered) => sets.map((set) => mayShare(set, offered)))
  const place = (at: number): void => {
    const one = guests[at]
    if (!one) return void visit(allocation)
    place(at + 1)
    for (const [index, offered] of rooms.entries()) {
      there[index] ^= 1 << at
      if (fits[index][there[index]]) {
        allocation.set(one.id, offered.id)
        place(at + 1)
        allocation.delete(one.id)
      }
      there[index] ^= 1 << at
    }
  }
  place(0)
}
