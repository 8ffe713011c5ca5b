import { groupedBy } from "@/lib/kernel/grouped"
import { type Interval, overlaps, toMinutes, uncovered } from "@/lib/kernel/interval"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
import { memoizeWording } from "./essentials"

/** The time of one entry of a calendar file. `key` makes its UID. `sessions`: open ones, or an assigned one followed by those that it hides. */
export type CalendarSpan = Interval & { readonly key: string; readonly sessions: readonly ItineraryEntry[] }

/** What is left of an open session beside an assigned one counts from so many minutes. */
const SHORTEST_REST = 15

export const hoursOf = ({ startsAt, endsAt }: ItineraryEntry): Interval => ({
  from: toMinutes(new Date(startsAt)),
  to: toMinutes(new Date(endsAt)),
})

const lengthOf = ({ from, to }: Interval): number => to - from
const byStart = (a: Interval, b: Interval): number => a.from - b.from

/** Parts are numbered, so that a later file replaces them wherever they have moved. */
const partKey = (key: string, index: number): string => (index === 0 ? key : `${key}.${index + 1}`)

/** A session gives way to shorter ones, such as a meeting that is held inside it. */
function assignedSpans(sessions: readonly ItineraryEntry[]): CalendarSpan[] {
  const spans: (CalendarSpan & { sessions: ItineraryEntry[] })[] = []
  for (const session of sessions.toSorted((a, b) => lengthOf(hoursOf(a)) - lengthOf(hoursOf(b)))) {
    const hours = hoursOf(session)
    const parts = uncovered(hours, spans)
    if (parts.length === 0) spans.find((span) => overlaps(span, hours))?.sessions.push(session)
    spans.push(
      ...parts.map((part, index) => ({ ...part, key: partKey(session.meetingId, index), sessions: [session] })),
    )
  }
  return spans
}

/** One span for a day's open sessions before, between or after the `assigned` ones. */
function openSpans(
  sessions: readonly ItineraryEntry[],
  assigned: readonly Interval[],
  dayOfSession: (session: ItineraryEntry) => string,
): CalendarSpan[] {
  const parts = sessions.flatMap((session) => {
    const hours = hoursOf(session)
    return uncovered(hours, assigned)
      .filter((part) => lengthOf(part) >= Math.min(SHORTEST_REST, lengthOf(hours)))
      .map(({ from, to }) => ({ from, to, session }))
  })
  const spans = [...groupedBy(parts.sort(byStart), ({ session }) => dayOfSession(session))].flatMap(([day, own]) =>
    Array.from(
      groupedBy(own, ({ from }) => assigned.filter(({ to }) => to <= from).length).values(),
      (group, index) => ({
        key: partKey(day, index),
        from: Math.min(...group.map(({ from }) => from)),
        to: Math.max(...group.map(({ to }) => to)),
        sessions: group.map(({ session }) => session),
      }),
    ),
  )
  // A session can last into the next day.
  return spans
    .sort(byStart)
    .map((span, index) => ({ ...span, to: Math.min(span.to, spans[index + 1]?.from ?? span.to) }))
    .filter((span) => lengthOf(span) > 0)
}

/**
 * Divides people's sessions of one plan into calendar entries that never overlap, and returns those that are not over. The sessions
 * include past ones, so that an entry keeps its key while the day goes on.
 */
export function spanFinder(
  dayOfSession: (session: ItineraryEntry) => string,
  now: Date,
): (sessions: readonly ItineraryEntry[]) => CalendarSpan[] {
  const openSpansOf = memoizeWording((sessions) =>
    openSpans(
      sessions.filter(({ open }) => open),
      sessions.filter(({ open }) => !open).map(hoursOf),
      dayOfSession,
    ),
  )
  return (sessions) =>
    [
      ...assignedSpans(sessions.filter(({ open }) => !open)),
      // People whose schedules differ only in their seats share these.
      ...openSpansOf(sessions.map((session) => (session.seat ? { ...session, seat: null } : session))),
    ]
      .filter(({ to }) => to > toMinutes(now))
      .sort(byStart)
}
