import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import { isHere } from "@/lib/core/presence/rules/is-here"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"

type Span = { readonly startsAt: Date; readonly endsAt: Date }
/** `id` is null for leave from the event. */
export type TimeAway = Interval & { readonly id: string | null; readonly participationId: string }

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
 * When these people take no shift: their stored times away, then approved leave from the event for each half of its days. Leave
 * from a single meeting is no leave from a shift.
 */
export function leaveFromDuty(
  rows: readonly (Span & { id: string; participationId: string })[],
  ids: readonly string[],
  event: EventHead,
  presence: Presence,
): TimeAway[] {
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
