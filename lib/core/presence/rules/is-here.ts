import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { oncePer } from "@/lib/kernel/recent"
import { type Presence, whoComes } from "./at-meeting"
import { withoutBars } from "./bars"
import { heldOf } from "./meeting-lists"
import type { Occasion } from "./scope"

type Timed = Pick<MeetingPlan, "id" | "from" | "cancelled">

/**
 * Whether somebody is on the list, may attend and has no approved absence: at a meeting, at a moment, or at any of the occasions
 * of a day or an event.
 */
export const isHere = (presence: Presence, id: string, when: Occasion | readonly Occasion[]): boolean =>
  !presence.has(id) ||
  [when].flat().some((occasion) => whoComes([id], presenceFor(presence, occasion), occasion).includes(id))

/** The occasion of something that has no time. Only an absence from the whole event that has no end covers it. */
export const UNDATED: Date = new Date("9999-01-01")

const unbarred = oncePer((presence: Presence): Presence => withoutBars(presence))
/** Every mandate ends some day, which says nothing about what is undated. */
export const presenceFor = (presence: Presence, occasion: Occasion): Presence =>
  occasion === UNDATED ? unbarred(presence) : presence

/** A day's meetings, or else its middle. `from` and `to` are minutes. */
export function occasionsOfDay({ from, to }: { from: number; to: number }, meetings: readonly Timed[]): Occasion[] {
  const own = meetings.filter(
    (meeting) => !meeting.cancelled && meeting.from !== null && from <= meeting.from && meeting.from < to,
  )
  return own.length > 0 ? own.map(heldOf) : [fromMinutes((from + to) / 2)]
}

/** An event's meetings, or else the middles of its days. With `since`, only those still to begin, or else the last. */
export function occasionsOfEvent(
  event: Pick<EventHead, "startsOn" | "endsOn" | "zone">,
  meetings: readonly Timed[],
  since?: Date,
): Occasion[] {
  const timed = meetings.filter(({ cancelled, from }) => !cancelled && from !== null)
  const startOf = (occasion: Occasion): number => Number(occasion instanceof Date ? occasion : occasion.startsAt)
  const all: Occasion[] =
    timed.length > 0 ? timed.map(heldOf) : eventDays(event).flatMap((day) => occasionsOfDay(day, []))
  const coming = all.filter((occasion) => !since || startOf(occasion) >= +since)
  return coming.length > 0 ? coming : all.sort((a, b) => startOf(a) - startOf(b)).slice(-1)
}
