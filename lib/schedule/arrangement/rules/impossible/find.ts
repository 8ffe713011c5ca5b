import type { ArrangeConflict, Problem } from "../../schema"
import { type Compiled, compile } from "../compile"
import { orderConflict } from "./orders"
import { areUnrelated, pinClash, pinConflict } from "./pins"

/**
 * Finds meetings that cannot be placed together, by counting. Checks in turn: a meeting without any possible room or
 * day; pinned meetings that leave no place for another; an order that is circular or too long; people with more
 * meetings than time; rooms with more meetings than time; pinned meetings in conflict. Returns the first one found,
 * always proven, with as few meetings as possible. Null does not prove that a plan exists.
 */
export function impossible(problem: Problem): ArrangeConflict | null {
  const c = compile(problem)
  return alone(c) ?? pinConflict(c) ?? orderConflict(c) ?? crowded(c) ?? roomless(c) ?? pinClash(c)
}

function alone(c: Compiled): ArrangeConflict | null {
  const [m] = [...c.placeless].sort((a, b) => a - b)
  if (m === undefined) return null
  const meeting = c.problem.meetings[m]
  const people = (meeting?.required.length ?? 0) + (meeting?.preferred.length ?? 0)
  const room = c.real
    ? (c.real.allowedRooms[m]?.length ?? 0) > 0
    : c.problem.rooms.some(({ capacity }) => capacity >= people)
  return { meetings: [m], reason: room ? "no_time" : "no_room", proven: true }
}

/** The grains that these meetings could use, without those when a person is busy. */
function reachable(c: Compiled, meetings: readonly number[], rooms: readonly number[], person?: number): number {
  const open = new Uint8Array(c.grains)
  for (const m of meetings) {
    for (const r of rooms) {
      for (const start of c.starts[m * c.rooms + r] as Int32Array)
        open.fill(1, start, start + (c.duration[m] as number))
    }
  }
  for (const busy of c.real?.busy ?? []) if (busy.person === person) open.fill(0, busy.from, busy.to)
  return open.reduce((sum, grain) => sum + grain, 0)
}

/** The longest of these meetings that together exceed `room` grains; null when all fit. */
function tooMany(c: Compiled, meetings: readonly number[], room: number): number[] | null {
  const longest = [...meetings].sort((a, b) => (c.duration[b] as number) - (c.duration[a] as number) || a - b)
  let sum = 0
  for (const [index, m] of longest.entries()) {
    sum += c.duration[m] as number
    if (sum > room) return longest.slice(0, index + 1).sort((a, b) => a - b)
  }
  return null
}

/** Meetings that pairwise share a required person, so that none can be parallel. */
function crowded(c: Compiled): ArrangeConflict | null {
  const everyRoom = Array.from({ length: c.rooms }, (_, r) => r)
  const byPerson = new Map<number, number[]>()
  for (const [m, { required }] of c.problem.meetings.entries()) {
    for (const person of required) byPerson.set(person, [...(byPerson.get(person) ?? []), m])
  }
  const sets = [...byPerson].map(([person, meetings]) => ({ person: person as number | undefined, meetings }))
  for (const { person, meetings } of [...sets, ...cliques(c)]) {
    const apart = meetings.filter((m, index) => meetings.slice(0, index).every((other) => areUnrelated(c, m, other)))
    const found = tooMany(c, apart, reachable(c, apart, everyRoom, person))
    if (found) return { meetings: found, reason: "too_long_for_person", proven: true }
  }
  return null
}

/** For each meeting, a group in which all share required people, longest first. */
function cliques(c: Compiled): { person: number | undefined; meetings: number[] }[] {
  const shares = (a: number, b: number) => (c.required[a * c.meetings + b] as number) > 0
  const all = [...c.duration.keys()].sort((a, b) => (c.duration[b] as number) - (c.duration[a] as number) || a - b)
  return all.map((first) => {
    const meetings = [first]
    for (const m of all) if (m !== first && meetings.every((other) => shares(m, other))) meetings.push(m)
    return { person: undefined, meetings }
  })
}

/** Meetings limited to certain rooms whose total length exceeds the time of these rooms. */
function roomless(c: Compiled): ArrangeConflict | null {
  const sets = new Map(c.roomsOf.map((rooms) => [rooms.join(" "), rooms]))
  const bySize = [...sets.values()].sort((a, b) => a.length - b.length)
  for (const rooms of bySize) {
    const inside = [...c.roomsOf.keys()].filter((m) =>
      (c.roomsOf[m] as Int32Array).every((room) => rooms.includes(room)),
    )
    const apart = inside.filter((m, index) => inside.slice(0, index).every((other) => areUnrelated(c, m, other)))
    const grains = [...rooms].reduce((sum, room) => sum + reachable(c, apart, [room]), 0)
    const found = tooMany(c, apart, grains)
    if (found) return { meetings: found, reason: "too_many_for_rooms", proven: true }
  }
  return null
}
