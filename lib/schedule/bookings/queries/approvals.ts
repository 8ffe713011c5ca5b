import { roomIdsOf, roomToApprove } from "@/lib/core/meetings/rules/rooms"
import { type Actor, isLinkHolder } from "@/lib/kernel/actor"
import { allOf } from "@/lib/kernel/all-of"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { mayDecide, mayReadBookings } from "../policy"
import type { BookingDto } from "../schema"
import { bookingDtos } from "./dto"
import { roomFacts } from "./room-facts"

/** A meeting of an event that waits for the approval of its room. */
export type WaitingMeeting = {
  eventId: string
  eventTitle: string
  meetingId: string
  title: string
  revision: number
  roomId: string
  from: number
  to: number
  askedByName: string
  /** It was moved after its room had been asked for, or approved, so its new place has to be looked at. */
  moved: boolean
}
export type PendingApprovals = { bookings: BookingDto[]; meetings: WaitingMeeting[] }

/** The rooms for which the actor decides; null = all. */
const roomsOf = (actor: Actor) =>
  mayDecide(actor, null) ? {} : { room: { keeperId: actor.kind === "user" ? actor.id : "" } }

const requestedOf = (actor: Actor, now: number) =>
  ({ status: "REQUESTED", endsAt: { gt: fromMinutes(now) }, ...roomsOf(actor) }) as const

/**
 * Requests this actor can decide and that are not over yet, soonest first. An approval is for one place: a meeting that moves to
 * another one asks again by itself.
 */
export async function pendingApprovals(actor: Actor, now: number): Promise<PendingApprovals> {
  if (isLinkHolder(actor)) return { bookings: [], meetings: [] }
  return allOf({ bookings: bookingDtos(actor, requestedOf(actor, now)), meetings: waitingMeetings(actor, now) })
}

async function waitingMeetings(actor: Actor, now: number): Promise<WaitingMeeting[]> {
  const ahead = { gt: fromMinutes(now) }
  const userId = actor.kind === "user" ? actor.id : ""
  const waiting = await db().roomConfirmation.findMany({
    where: { meeting: { cancelledAt: null, endsAt: ahead } },
    include: {
      meeting: {
        include: { event: { select: { shortTitle: true, members: { where: { userId }, select: { userId: true } } } } },
      },
    },
    orderBy: { meeting: { startsAt: "asc" } },
  })
  if (waiting.length === 0) return []
  const rooms = await roomFacts([...new Set(waiting.flatMap(({ meeting }) => roomIdsOf(meeting)))])
  // Organisers decide for their own events, keepers (by room) and administrators for all.
  const ownEventsOnly = actor.kind === "user" && actor.role === "ORGANISER"
  return waiting.flatMap(({ meeting, status, askedByName, ...asked }): WaitingMeeting[] => {
    const { id: meetingId, title, revision, eventId, startsAt, endsAt } = meeting
    const room = roomToApprove(roomIdsOf(meeting).flatMap((id) => rooms.get(id) ?? []))
    if (!room || !startsAt || !endsAt) return []
    const decides = mayDecide(actor, null) && (!ownEventsOnly || meeting.event.members.length > 0)
    if (!decides && room.keeperId !== userId) return []
    const roomId = room.id
    const moved = roomId !== asked.roomId || +startsAt !== +asked.startsAt || +endsAt !== +asked.endsAt
    if (moved ? !room.needsApproval : status !== "REQUESTED") return []
    const slot = { from: toMinutes(startsAt), to: toMinutes(endsAt) }
    const about = { eventId, eventTitle: meeting.event.shortTitle, meetingId, title, revision, roomId }
    return [{ ...about, ...slot, askedByName, moved }]
  })
}

/** The number of requests that wait for this actor, shown in the navigation. */
export async function pendingCount(actor: Actor, now: number): Promise<number> {
  if (actor.kind !== "user") return 0
  const [bookings, meetings] = await Promise.all([
    mayReadBookings(actor) ? db().booking.count({ where: requestedOf(actor, now) }) : 0,
    waitingMeetings(actor, now),
  ])
  return bookings + meetings.length
}
