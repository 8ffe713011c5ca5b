import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { comingTo } from "@/lib/core/presence/rules/meeting-lists"
import { type Interval, overlaps } from "@/lib/kernel/interval"
import { partyKey } from "@/lib/logistics/buses/rules/propose"
import { ridesOf } from "@/lib/logistics/buses/rules/shuttles"
import type { CountedSitting } from "../schema"
import type { MealContext } from "./count"
import { servingsOf } from "./orders"
import { wavesOf } from "./waves"
import { TIME_TO_EAT } from "./whereabouts"

/** Those who eat in the hall, and are in a meeting or on its bus at the time that they are given: that of their wave, or of the sitting. */
export function keptFrom(sitting: CountedSitting, context: MealContext): string[] {
  const { participants, presence, meetings, buses } = context
  const elsewhere = buses.shuttles.filter(
    ({ meeting, venue }) => meeting.id !== sitting.meetingId && !sitting.place.includes(venue),
  )
  const rides = ridesOf(elsewhere).map(({ leg, from, to, meeting, riders }) => ({
    ...(leg === "out" ? { from, to: meeting.from } : { from: meeting.to, to }),
    ids: riders,
  }))
  const sessions = scheduledOf(meetings)
    .filter(({ id, kind }) => id !== sitting.meetingId && kindRules(kind).meal === "takesTime")
    .filter((meeting) => overlaps(meeting, sitting))
    .map((meeting) => ({
      from: meeting.from,
      to: meeting.to,
      ids: comingTo(meeting, participants, presence, ["ATTEND", "CHAIR", "SPEAK"]),
    }))
  const busy = [...rides, ...sessions]
    .filter((span) => overlaps(span, sitting))
    .map((span) => ({ ...span, ids: new Set(span.ids) }))
  if (busy.length === 0) return []
  const servings = servingsOf(sitting.diners)
  const waves = wavesOf(sitting, participants)
  const timeOf = (party: string): Interval => {
    const { from } = waves.find(({ parties }) => parties.includes(party)) ?? sitting
    return { from, to: from + TIME_TO_EAT }
  }
  return participants
    .filter(({ id }) => servings.get(id)?.packed === false)
    .filter((person) => busy.some((span) => span.ids.has(person.id) && overlaps(span, timeOf(partyKey(person)))))
    .map(({ id }) => id)
}
