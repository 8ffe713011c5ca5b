import { knownEvents } from "@/lib/core/events/queries/list"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { loadSeries } from "@/lib/session/series/queries/series"
import { hasOwnRoom, hasOwnTime, isHeld } from "@/lib/session/series/rules/dates"
import { goesOn } from "@/lib/session/series/rules/open-end"
import type { HeldDate, SeriesScope } from "@/lib/session/series/schema"
import { datesInScope } from "../rules/series-plan"
import type { SmallMeeting } from "./meeting"

export type SeriesHead = {
  /** An RRULE without an end. */
  readonly rule: string
  readonly isOpenEnded: boolean
  /** How many dates each scope has, cancelled ones included. None once this date has begun. */
  readonly counts: Readonly<Record<Exclude<SeriesScope, "one">, number>> | null
  /** The first date to come that has the usual hours, room and people of the last. A change of the series starts from it. */
  readonly currentId: string | undefined
  readonly dates: readonly (Pick<HeldDate["meeting"], "id" | "eventId" | "from" | "to" | "place" | "isCancelled"> & {
    readonly isException: boolean
  })[]
}

/** The series of a meeting from `smallMeetingFor`, with the dates that the actor knows of. Null if it does not repeat. */
export async function seriesOfMeeting(
  actor: UserActor,
  { event, meeting }: SmallMeeting,
  now: Date,
): Promise<SeriesHead | null> {
  const series = await loadSeries(db(), event.id)
  const own = series?.dates.find((date) => date.meeting?.id === meeting.id)
  if (!series || !own) return null
  const known = await db().event.findMany({
    where: { AND: [knownEvents(actor), { seriesDate: { seriesId: series.id } }] },
    select: { id: true },
  })
  const inScope = (scope: SeriesScope): number =>
    datesInScope(series, own, scope, { zone: event.zone, now: toMinutes(now) }).filter(
      ({ isDropped }) => !isDropped || own.isDropped,
    ).length
  const dates = series.dates
    .filter(isHeld)
    .filter((date) => (!date.isDropped || date === own) && known.some(({ id }) => id === date.meeting.eventId))
    .map((date) => {
      const { id, eventId, from, to, place, isCancelled } = date.meeting
      return {
        id,
        eventId,
        from,
        to,
        place,
        isCancelled,
        isException: hasOwnTime(date, event.zone) || hasOwnRoom(date),
      }
    })
    .sort((a, b) => a.from - b.from)
  const coming = series.dates
    .filter(isHeld)
    .filter(({ meeting }) => !meeting.isCancelled && meeting.from > toMinutes(now))
    .filter(({ meeting }) => known.some(({ id }) => id === meeting.eventId))
  const usual = coming.filter((date) => !hasOwnTime(date, event.zone) && !hasOwnRoom(date))
  const customsOf = ({ startsLocal, minutes, roomId, meeting }: HeldDate): string =>
    [startsLocal.slice(10), minutes, roomId, ...meeting.personIds.toSorted()].join()
  const last = usual.at(-1)
  const current = last ? usual.find((date) => customsOf(date) === customsOf(last)) : coming[0]
  return {
    rule: series.rule,
    isOpenEnded: goesOn(series),
    currentId: current?.meeting.id,
    dates,
    counts: inScope("one") > 0 ? { following: inScope("following"), all: inScope("all") } : null,
  }
}

/** The earlier dates whose open tasks appear at this one: the one before it, and those that have begun. */
export async function loadCarriedEventIds({ dates }: SeriesHead, meetingId: string, now: Date): Promise<string[]> {
  const earlier = dates.slice(
    0,
    dates.findIndex(({ id }) => id === meetingId),
  )
  const previous = earlier.findLast(({ isCancelled }) => !isCancelled)
  const ids = earlier.filter((date) => date === previous || date.from <= toMinutes(now)).map(({ eventId }) => eventId)
  const open = await db().task.groupBy({
    by: ["eventId"],
    where: { eventId: { in: ids }, kind: "OTHER", status: { not: "DONE" } },
  })
  return ids.filter((id) => open.some(({ eventId }) => eventId === id))
}
