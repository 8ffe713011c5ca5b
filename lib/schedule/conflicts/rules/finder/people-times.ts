import type { Interval } from "@/lib/kernel/interval"
import { mealRole } from "../meals/windows"
import type { Prepared } from "../prepare"
import type { FinderInput } from "./input"
import type { Ways } from "./ways"

/**
 * People of the request with the same busy times, evaluated together. Slots are indexes into `prepared.slots`, by time.
 * `related`: the slot contains the requesting meeting or lies inside it, so they may share people.
 */
export type PeopleClass = {
  required: number
  optional: number
  /** Roster numbers, required people first. */
  people: readonly number[]
  from: Int32Array
  to: Int32Array
  venue: Int32Array
  slot: Int32Array
  related: Uint8Array
  /** The MealRole of each slot. */
  meal: Uint8Array
}

/** The presence of the people at a time and venue. */
export type Presence = {
  /** Required people who are busy at that time. */
  busyRequired: number
  busyOptional: number
  /** Required people who could not arrive or leave in time. */
  lateRequired: number
  lateOptional: number
  /** The slot that keeps most required people busy, −1 = none; the same for travel. */
  cause: number
  lateCause: number
  needed: number
  gap: number
}

const ALWAYS: Interval = { from: Number.NEGATIVE_INFINITY, to: Number.POSITIVE_INFINITY }

/** Groups the people of a request by equal busy times `within` a period. People without any form one group. */
export function peopleClasses(
  input: FinderInput,
  prepared: Prepared,
  ways: Ways,
  within: Interval = ALWAYS,
): PeopleClass[] {
  const marks = new Uint8Array(prepared.roster.people.length)
  for (const number of input.required) marks[number] = 2
  for (const number of input.optional) marks[number] = 1
  const { starts, items, reach } = prepared.timelines()
  const slotsOf = new Map<number, number[]>()
  for (const number of [...input.required, ...input.optional]) {
    const own: number[] = []
    const end = starts[number + 1] as number
    for (let at = starts[number] as number; at < end; at += 1) {
      if ((reach[at] as number) <= within.from) continue
      const index = items[at] as number
      const slot = prepared.slots[index] as Prepared["slots"][number]
      if (slot.from >= within.to) break
      // Meetings where a person is optional do not keep them busy.
      if (slot.id !== input.meetingId && !slot.optional?.has(number)) own.push(index)
    }
    slotsOf.set(number, own)
  }
  const classes = new Map<string, { slots: number[]; people: number[] }>()
  for (const [number, slots] of slotsOf) {
    const key = slots.join()
    const known = classes.get(key)
    if (known) known.people.push(number)
    else classes.set(key, { slots, people: [number] })
  }
  const own = input.meetingId
  return Array.from(classes.values(), ({ slots, people }): PeopleClass => {
    const at = slots.map((index) => prepared.slots[index] as Prepared["slots"][number])
    const required = people.filter((number) => marks[number] === 2).length
    return {
      required,
      optional: people.length - required,
      people,
      from: Int32Array.from(at, (slot) => slot.from),
      to: Int32Array.from(at, (slot) => slot.to),
      venue: Int32Array.from(at, (slot) => ways.numberOf(slot.venueId)),
      slot: Int32Array.from(slots),
      related: Uint8Array.from(at, (slot) =>
        own !== null && slot.meeting !== null && prepared.tree.related(slot.id, own) ? 1 : 0,
      ),
      meal: Uint8Array.from(at, (slot) => mealRole(slot.meeting)),
    }
  })
}

/** Evaluates all groups at [from, to) in a venue (−1 = anywhere). */
export function presenceAt(
  classes: readonly PeopleClass[],
  ways: Ways,
  from: number,
  to: number,
  venue: number,
): Presence {
  const found: Presence = {
    busyRequired: 0,
    busyOptional: 0,
    lateRequired: 0,
    lateOptional: 0,
    cause: -1,
    lateCause: -1,
    needed: 0,
    gap: 0,
  }
  let most = 0
  let mostLate = 0
  for (const peopleClass of classes) {
    let late = -1
    let busy = -1
    let needed = 0
    let gap = 0
    for (let i = 0; i < peopleClass.from.length && (peopleClass.from[i] as number) < to + ways.longest; i += 1) {
      const start = peopleClass.from[i] as number
      const end = peopleClass.to[i] as number
      const place = peopleClass.venue[i] as number
      if (end <= from - ways.longest) continue
      if (start < to && from < end) {
        // A meeting may share people with its parent or children, but not across venues.
        if (peopleClass.related[i] === 0) busy = peopleClass.slot[i] as number
        else if (venue >= 0 && place >= 0 && ways.minutes(place, venue) > 0) late = peopleClass.slot[i] as number
      } else if (venue >= 0 && place >= 0 && place !== venue) {
        const way = end <= from ? ways.minutes(place, venue) : ways.minutes(venue, place)
        const between = end <= from ? from - end : start - to
        if (between < way) {
          late = peopleClass.slot[i] as number
          needed = way
          gap = between
        }
      }
    }
    if (busy >= 0) {
      found.busyRequired += peopleClass.required
      found.busyOptional += peopleClass.optional
      if (peopleClass.required > most) {
        most = peopleClass.required
        found.cause = busy
      }
    }
    if (late >= 0) {
      found.lateRequired += peopleClass.required
      found.lateOptional += peopleClass.optional
      if (peopleClass.required > mostLate || found.lateCause < 0) {
        mostLate = peopleClass.required
        Object.assign(found, { lateCause: late, needed, gap })
      }
    }
  }
  return found
}
