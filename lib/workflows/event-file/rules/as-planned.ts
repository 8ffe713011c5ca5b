import type { PassingMove } from "@/lib/core/contracts/before-copy"
import { fromMinutes, minutesOrNull } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import type { FileTables } from "../schema/tables"

type Meeting = FileTables["Meeting"][number]

const isoOf = (minutes: number | null): string | null => (minutes === null ? null : fromMinutes(minutes).toISOString())

/** A time that somebody has set since the move is the plan. */
function before(meeting: Meeting, { meetingId, was, is }: PassingMove): Meeting {
  const isLeft =
    meetingId === meeting.id && minutesOrNull(meeting.startsAt) === is.from && minutesOrNull(meeting.endsAt) === is.to
  return isLeft && (was.from !== is.from || was.to !== is.to)
    ? { ...meeting, startsAt: isoOf(was.from), endsAt: isoOf(was.to) }
    : meeting
}

/** The event ends with its last meeting, if only a moved one had filled its last day. */
function withoutEmptiedDays(
  event: FileTables["Event"][number],
  moved: readonly Meeting[],
  planned: readonly Meeting[],
): typeof event {
  const lastDayOf = (meetings: readonly Meeting[]): string =>
    meetings
      .flatMap(({ endsAt, cancelledAt }) => (endsAt && !cancelledAt ? dayOf(new Date(endsAt), event.zone) : []))
      .sort()
      .at(-1) ?? ""
  const endsOn = lastDayOf(planned)
  const isEmptied = lastDayOf(moved) === event.endsOn && event.startsOn <= endsOn && endsOn < event.endsOn
  return isEmptied ? { ...event, endsOn } : event
}

/**
 * The meetings at the times that they had before these moves, newest first. A meeting keeps its room, because its seats are in that
 * hall. `restored` and `relocated` are the titles of those that get their time back, and of those that stay in a room they were moved to.
 */
export function asPlanned(tables: FileTables, moves: readonly PassingMove[]) {
  const Meeting = tables.Meeting.map((meeting) => moves.reduce(before, meeting))
  const isRelocated = ({ id, roomId }: Meeting): boolean => {
    const own = moves.filter(({ meetingId }) => meetingId === id)
    return own[0]?.is.roomId === roomId && own.at(-1)?.was.roomId !== roomId
  }
  return {
    tables: {
      ...tables,
      Meeting,
      Event: tables.Event.map((event) => withoutEmptiedDays(event, tables.Meeting, Meeting)),
    },
    restored: Meeting.filter((meeting, at) => meeting !== tables.Meeting[at]).map(({ title }) => title),
    relocated: Meeting.filter(isRelocated).map(({ title }) => title),
  }
}
