import type { EventDay } from "@/lib/core/events/rules/event-days"
import { overlaps } from "@/lib/kernel/interval"
import { atClock } from "@/lib/schedule/conflicts/rules/clock-days"
import { dayOff } from "@/lib/schedule/conflicts/rules/day-off"
import { expectedPeople } from "@/lib/schedule/conflicts/rules/fit"
import { closedMinutes } from "@/lib/schedule/conflicts/rules/opening"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import { keepsPeople } from "../from-plan/audience"
import { fitFor, holdsAsOtherRoom } from "../from-plan/rooms"
import { daysOf } from "../from-plan/starts"
import type { FewestInput } from "./input"
import type { Piece, Spot } from "./pieces"

/** New times are on quarter hours, unless a meeting moves along with another one. */
const TIDY = 15
/** How many other rooms are considered for a meeting: free ones in its venue that are just large enough come first. */
const OTHER_ROOMS = 6

export type Places = {
  /** Where a piece may go if everybody else gives way: its own room first. */
  of(index: number): readonly Spot[]
  /** One such place; null when the room is closed then, or the time is not allowed. */
  at(index: number, from: number, room: number): Spot | null
}

type Parts = { prepared: Prepared; pieces: readonly Piece[]; days: readonly EventDay[]; venueOf: readonly number[] }

export function placesIn({ wishes, notBefore = 0, unfit }: FewestInput, parts: Parts): Places {
  const { prepared, pieces, days, venueOf } = parts
  const { plan } = prepared
  const { rooms, zone } = plan
  const outside = rooms.map(({ id }) => [
    ...plan.outside.filter((hold) => hold.subjectKind === "ROOM" && hold.subjectId === id),
    ...holdsAsOtherRoom(id, prepared),
  ])
  const known = new Map<string, boolean>()

  /** The room is open, and nobody from outside has it. */
  const isOpen = (at: number, from: number, to: number): boolean => {
    const key = `${at} ${from} ${to}`
    const found = known.get(key)
    if (found !== undefined) return found
    const room = rooms[at] as (typeof rooms)[number]
    const whole = { from: from - room.setUpMinutes, to: to + room.clearAwayMinutes }
    const open =
      closedMinutes(from, to, room.opensAt, room.closesAt, zone) === 0 &&
      dayOff(from, to, room, plan) === null &&
      !outside[at]?.some((hold) => overlaps(hold, whole))
    known.set(key, open)
    return open
  }

  const roomsFor = once((index) => {
    const { now, length, slot } = pieces[index] as Piece
    if (!slot.meeting) return []
    const fitIn = fitFor(slot.meeting, expectedPeople(slot.meeting, prepared).length, plan.settings)
    const taken = new Set(
      pieces.flatMap((other) =>
        overlaps({ from: other.now.from, to: other.now.from + other.length }, slot) ? [other.now.room] : [],
      ),
    )
    const others = rooms.flatMap((room, at) => {
      const { fits, seats } = fitIn(room)
      if (at === now.room || !fits || !wishes.rooms.includes(room.id)) return []
      const free = !taken.has(at) && isOpen(at, now.from, now.from + length)
      return [{ at, worth: seats + (free ? 0 : 1e6) + (venueOf[at] === now.venue ? 0 : 1e5) }]
    })
    others.sort((a, b) => a.worth - b.worth)
    const own = now.room < 0 || unfit?.has(slot.id) ? [] : [now.room]
    return [...own, ...others.slice(0, OTHER_ROOMS).map(({ at }) => at)]
  })
  const daysFor = once((index) => {
    const { meeting } = (pieces[index] as Piece).slot
    const wanted = meeting ? daysOf(meeting, wishes) : []
    return days.flatMap(({ iso }, at) => (wanted.includes(iso) ? [at] : []))
  })

  const keepsPeopleAt = once((index): ((from: number) => boolean) => {
    const { meeting } = (pieces[index] as Piece).slot
    return meeting ? keepsPeople(meeting, prepared) : () => true
  })

  const opens = days.map((day) => atClock(day.from, wishes.dayFrom, zone))
  const closes = days.map((day) => atClock(day.from, wishes.dayTo, zone))

  const at = (index: number, from: number, room: number): Spot | null => {
    const { length, now } = pieces[index] as Piece
    const day = daysFor(index).find(
      (dayIndex) => from >= (opens[dayIndex] as number) && from + length <= (closes[dayIndex] as number),
    )
    // A meeting that only changes its room keeps its time, whatever the hours are.
    const on = day ?? (from === now.from ? now.day : -1)
    if (on < 0 || from < notBefore || !roomsFor(index).includes(room) || !isOpen(room, from, from + length)) return null
    if (!keepsPeopleAt(index)(from)) return null
    return { from, day: on, room, venue: venueOf[room] ?? -1 }
  }
  return {
    at,
    of: once((index) => {
      const { length, now } = pieces[index] as Piece
      const starts = new Set([now.from])
      for (const day of daysFor(index)) {
        for (let from = opens[day] as number; from + length <= (closes[day] as number); from += TIDY) starts.add(from)
      }
      return roomsFor(index).flatMap((room) =>
        [...starts].flatMap((from) => (from === now.from && room === now.room ? [] : (at(index, from, room) ?? []))),
      )
    }),
  }
}

function once<T>(make: (index: number) => T): (index: number) => T {
  const known = new Map<number, T>()
  return (index) => {
    const found = known.get(index) ?? make(index)
    known.set(index, found)
    return found
  }
}
