import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { findGroupSlots } from "@/lib/core/meetings/rules/group-slots"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Sentence } from "@/lib/kernel/sentence"
import type { Arrangements } from "@/lib/session/itineraries/rules/arrangements"
import { holdersOf } from "@/lib/session/itineraries/rules/group-news"
import type { Summary } from "@/lib/session/itineraries/rules/summary"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { busOf, isRide, stopOf, timetableOf } from "./news"

/** The departures for each meeting or slot. What is left is a person's usual bus, and any ride on another. */
export function ridesOverview(present: Arrangements, plan: PlanSnapshot): Summary {
  const slots = findGroupSlots(plan.meetings)
  const meetings = new Map(plan.meetings.map((meeting) => [meeting.id, slots.get(meeting.id) ?? meeting]))
  const rides = [...holdersOf(present).keys()].filter(isRide).sort((a, b) => a.at - b.at)
  const lines = [...groupedBy(rides, ({ meetingId }) => meetings.get(meetingId ?? ""))].flatMap(
    ([meeting, own]): Sentence[][] =>
      meeting && own[0]
        ? [[{ key: "mail.firstRides", values: { ...timetableOf(own, own[0], plan), meeting: meeting.title } }]]
        : [],
  )
  const leftOf = (own: readonly Arrangement[]): Sentence[] => {
    const byBus = groupedBy(own.filter(isRide), (ride) => `${busOf(ride)} ${stopOf(ride)}`)
    const usual = [...byBus.values()].sort((a, b) => b.length - a.length)[0] ?? []
    return [
      ...usual
        .slice(0, 1)
        .map((ride) => ({ key: "mail.ownBus", values: { bus: busOf(ride), stop: stopOf(ride) || "none" } })),
      ...own.filter((other) => !usual.includes(other)).map(({ sentence }) => sentence),
    ]
  }
  return { lines, leftOf }
}
