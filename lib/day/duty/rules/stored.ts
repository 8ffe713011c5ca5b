import { z } from "zod"
import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import { isHere } from "@/lib/core/presence/rules/is-here"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { DUTY_ROLES, type DutyFacts, type Shift } from "../schema"
import { type DutyCalendar, slotOf } from "./slots"

export const roleOf = z.enum(DUTY_ROLES).parse

type Span = { readonly startsAt: Date; readonly endsAt: Date }
/** A shift as the database and an event file hold it. */
type ShiftRow = Omit<Shift, keyof ReturnType<typeof slotOf> | "role" | "takenAt"> &
  Span & { readonly role: string; readonly takenAt: Date | null }

/** Converts a stored shift to the form the rules use. */
export const shiftOfRow = ({ startsAt, endsAt, takenAt, role, ...row }: ShiftRow, calendar: DutyCalendar): Shift => ({
  ...row,
  ...slotOf({ from: toMinutes(startsAt), to: toMinutes(endsAt) }, calendar),
  role: roleOf(role),
  takenAt: takenAt && toMinutes(takenAt),
})

/** The parts of half a day in which somebody is not here. An absence may begin or end at any minute of it. */
function spansAway(presence: Presence, id: string, half: Interval): Interval[] {
  const changes = (presence.get(id) ?? [])
    .flatMap(({ since, until }) => [since, until].flatMap((at) => (at ? toMinutes(at) : [])))
    .filter((at) => half.from < at && at < half.to)
  const starts = [...new Set([half.from, ...changes])].sort((a, b) => a - b)
  return starts
    .map((from, index) => ({ from, to: starts[index + 1] ?? half.to }))
    .filter(({ to }) => !isHere(presence, id, new Date(fromMinutes(to).getTime() - 1)))
}

/**
 * When these people keep no duty: their stored leave from it, then approved leave from the event for each half of its days. Leave
 * from a single meeting is no leave from duty.
 */
export function leaveFromDuty(
  rows: readonly (Span & { id: string; participationId: string })[],
  ids: readonly string[],
  event: EventHead,
  presence: Presence,
): DutyFacts["leave"] {
  const halves = eventDays(event).flatMap(({ from, to }) => [
    { from, to: from + DAY / 2 },
    { from: from + DAY / 2, to },
  ])
  const inDoubt = [...new Set(ids)].filter((id) => presence.has(id))
  const fromEvent = halves.flatMap((half) =>
    inDoubt.flatMap((participationId) =>
      spansAway(presence, participationId, half).map((span) => ({ ...span, id: null, participationId })),
    ),
  )
  return [
    ...rows.map(({ startsAt, endsAt, ...row }) => ({ ...row, from: toMinutes(startsAt), to: toMinutes(endsAt) })),
    ...fromEvent,
  ]
}
