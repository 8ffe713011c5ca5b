import type { EventHead } from "@/lib/core/events/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { openPart } from "@/lib/core/people/rules/open-part"
import type { Participant } from "@/lib/core/people/schema"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import { frozenLists } from "@/lib/core/presence/rules/meeting-lists"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatName } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry } from "@/lib/core/venues/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import type { SeatTaken } from "../../schema"
import type { ReleaseSeat, ReleaseSnapshot } from "../../schema/release"

export type ToFreeze = {
  event: EventHead
  meeting: MeetingPlan
  participants: readonly Participant[]
  presence: Presence
  seats: readonly SeatTaken[]
  /** Seats kept for companions. */
  companions: readonly string[]
} & Pick<ReleaseSnapshot, "groups" | "room" | "hall">

/**
 * Freezes the current seats of one meeting: seats with their printed labels, and the people who attend or have a seat,
 * without their needs. Seats that no longer exist in the hall are left out.
 */
export function freezeSeating(rows: ToFreeze): ReleaseSnapshot {
  const { draftRevision: _, ...event } = rows.event
  const { meeting } = rows
  const { serve: _s, ...lists } = frozenLists(meeting, rows.participants, rows.presence)
  const time = (minutes: number | null): string | null => (minutes === null ? null : fromMinutes(minutes).toISOString())
  const { attend, chair, speak } = lists
  const concerned = new Set([...attend, ...chair, ...speak, ...rows.seats.map((seat) => seat.participationId)])
  const people = rows.participants.filter((person) => concerned.has(person.id)).map(openPart)
  const listed = new Set(people.map((person) => person.id))
  return {
    format: 2,
    event,
    meeting: {
      id: meeting.id,
      code: meeting.code,
      title: meeting.title,
      kind: meeting.kind,
      startsAt: time(meeting.from),
      endsAt: time(meeting.to),
      ...lists,
    },
    groups: rows.groups,
    room: rows.room,
    hall: rows.hall,
    people,
    ...(rows.companions.length > 0 ? { companions: rows.companions } : {}),
    seats: namedSeats(hallGeometry(rows.hall.description), rows.seats).filter((seat) =>
      listed.has(seat.participationId),
    ),
  }
}

/** Seats with their names. Seats that no longer exist in the hall are left out. */
export function namedSeats({ seats }: Pick<HallGeometry, "seats">, taken: readonly SeatTaken[]): ReleaseSeat[] {
  const nameOf = new Map(seats.map((seat) => [seat.id, seatName(seat)]))
  return taken.flatMap(({ seatId, participationId }) => {
    const name = nameOf.get(seatId)
    return name ? [{ seatId, ...name, participationId }] : []
  })
}
