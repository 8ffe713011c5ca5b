import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { dayOf, spanLabel, stampOf, weekdayLabel } from "@/lib/kernel/zoned"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"

/** What one entry of a file was read as. `line`: its line in the file, where the format has lines. */
export type ReadAs = {
  line: number | null
  title: string
  /** Local times such as "2027-01-14 09:00"; null without a time. */
  from: string | null
  to: string | null
  room: string
  /** The rooms that it takes besides, if there are any. */
  otherRooms?: readonly string[]
  people: readonly string[]
  cancelled: boolean
}

/** The entry as it was read, for people and programs that want to check it. */
export function readAs(meeting: MeetingPlan, { plan, rooms, roster }: Prepared, line: number | null): ReadAs {
  const { title, from, to, scopes, cancelled } = meeting
  const [room = "", ...otherRooms] = roomIdsOf(meeting)
    .flatMap((id) => rooms.get(id) ?? [])
    .map(roomTitle)
  const at = (minutes: number | null): string | null =>
    minutes === null ? null : stampOf(fromMinutes(minutes), plan.zone)
  const people = scopes.map(({ ref, participationId }) =>
    participationId === null ? ref : (roster.people[roster.numberOf.get(participationId) ?? -1]?.name ?? ""),
  )
  return {
    line,
    title,
    from: at(from),
    to: at(to),
    room,
    ...(otherRooms.length > 0 && { otherRooms }),
    cancelled,
    people: [...new Set(people.filter((name) => name !== ""))],
  }
}

/** The same as one line of text: day, weekday, time, room, people. */
export function readAsText(meeting: MeetingPlan, prepared: Prepared, locale: Locale): string {
  const { room: main, otherRooms = [], people } = readAs(meeting, prepared, null)
  const room = listed([main, ...otherRooms], locale)
  const { zone } = prepared.plan
  const { from, to } = meeting
  if (from === null || to === null) return [room, listed(people, locale)].filter((part) => part !== "").join("  ")
  const start = fromMinutes(from)
  const end = fromMinutes(to)
  const time = `${dayOf(start, zone)} ${weekdayLabel(start, zone, locale)} ${spanLabel(start, end, zone, locale)}`
  return [time, room, listed(people, locale)].filter((part) => part !== "").join("  ")
}
