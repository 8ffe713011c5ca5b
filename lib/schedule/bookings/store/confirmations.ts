import { writeAudit } from "@/lib/core/audit/store"
import { mayEditArea, maySeeEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { roomIdsOf, roomToApprove } from "@/lib/core/meetings/rules/rooms"
import { timeWords } from "@/lib/core/meetings/rules/summary"
import type { RoomConfirmation } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { mayDecide } from "../policy"
import { roomFacts } from "../queries/room-facts"
import type { RoomFacts } from "../rules/facts"
import type { BookingRefusal, ConfirmRoom } from "../schema"
import { notifyApprovers } from "./notify"

type Placed = {
  id: string
  title: string
  revision: number
  eventId: string
  zone: string
  startsAt: Date
  endsAt: Date
  room: RoomFacts
}

/**
 * A meeting with a room and a time; otherwise null. Needs no lock: an approval names its room and time, so it has no
 * effect on a meeting that is moved meanwhile.
 */
async function placedMeeting(tx: Tx, input: { eventId: string; meetingId: string }): Promise<Placed | null> {
  const where = { id: input.meetingId, eventId: input.eventId, cancelledAt: null }
  const row = await tx.meeting.findFirst({ where, include: { event: { select: { zone: true } } } })
  if (!row?.startsAt || !row.endsAt || row.roomId === null) return null
  const facts = await roomFacts(roomIdsOf(row), tx)
  const room = roomToApprove(roomIdsOf(row).flatMap((id) => facts.get(id) ?? []))
  const { id, title, revision, eventId, startsAt, endsAt } = row
  return room ? { id, title, revision, eventId, zone: row.event.zone, startsAt, endsAt, room } : null
}

const exactly = ({ room, startsAt, endsAt }: Placed) => ({ roomId: room.id, startsAt, endsAt })

/**
 * Requests the approval of the room of a meeting and notifies those who decide. For those who plan the event's
 * meetings. An existing approval for exactly this room and time is kept. Refusals: no_such_event, not_allowed,
 * no_such_meeting.
 */
export const askForRoom = (
  actor: Actor,
  input: { eventId: string; meetingId: string },
  now: Date,
): Promise<Outcome<null, BookingRefusal | { readonly code: "no_such_event" }>> =>
  inTransaction((tx) => requestRoom(tx, actor, input, now))

/** askForRoom as part of a larger change, in the caller's transaction. */
export async function requestRoom(
  tx: Tx,
  actor: Actor,
  input: { eventId: string; meetingId: string },
  now: Date,
): Promise<Outcome<null, BookingRefusal | { readonly code: "no_such_event" }>> {
  const access = await eventFor(actor, input.eventId, tx)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "meetings")) return refuse({ code: "not_allowed" })
  const meeting = await placedMeeting(tx, input)
  if (!meeting) return refuse({ code: "no_such_meeting" })
  const known = await tx.roomConfirmation.findUnique({ where: { meetingId: meeting.id } })
  const stands =
    known?.roomId === meeting.room.id &&
    +known.startsAt === +meeting.startsAt &&
    +known.endsAt === +meeting.endsAt &&
    known.status !== "DECLINED"
  if (stands) return accept(null)
  const data = {
    ...exactly(meeting),
    status: "REQUESTED" as const,
    askedByName: actor.name,
    note: "",
    decidedById: null,
    decidedByName: "",
    decidedAt: null,
  }
  const { id, title, eventId } = meeting
  await tx.roomConfirmation.upsert({ where: { meetingId: id }, create: { meetingId: id, ...data }, update: data })
  await writeAudit(tx, actor, { eventId, action: "confirmation.ask", subject: { kind: "meeting", id, title } })
  const slot = { from: toMinutes(meeting.startsAt), to: toMinutes(meeting.endsAt) }
  const booking = { id, revision: meeting.revision, title, confidential: false, eventId, ...slot }
  await notifyApprovers(tx, actor, booking, meeting.room, now)
  return accept(null)
}

/** Records that the room of a meeting is approved as it stands. The caller has checked that `by` may say so, or has said so before. */
export async function grantRoom(
  tx: Tx,
  actor: Actor,
  input: { eventId: string; meetingId: string },
  by: Pick<RoomConfirmation, "decidedById" | "decidedByName" | "decidedAt">,
): Promise<void> {
  const meeting = await placedMeeting(tx, input)
  if (!meeting) return
  const { id, title, eventId } = meeting
  const data = { ...exactly(meeting), ...by, status: "CONFIRMED" as const, note: "" }
  await tx.roomConfirmation.upsert({ where: { meetingId: id }, create: { meetingId: id, ...data }, update: data })
  const subject = { kind: "meeting", id, title }
  await writeAudit(tx, actor, { eventId, action: "confirmation.approve", subject, after: { room: meeting.room.title } })
}

/**
 * Approves or refuses the room of a meeting, for exactly the room and time the user saw. Moving the meeting makes the
 * approval invalid. For those who decide for this room; its keeper need not be a member of the event. Refusals:
 * no_such_meeting, not_allowed, booking_changed_meanwhile.
 */
export const confirmRoom = (actor: Actor, input: ConfirmRoom, now: Date): Promise<Outcome<null, BookingRefusal>> =>
  inTransaction(async (tx): Promise<Outcome<null, BookingRefusal>> => {
    const access = await eventFor(actor, input.eventId, tx)
    const meeting = await placedMeeting(tx, input)
    const keeper = actor.kind === "user" && meeting !== null && meeting.room.keeperId === actor.id
    const sees = access !== null && maySeeEvent(actor, access.membership)
    if (!meeting || !(sees || keeper)) return refuse({ code: "no_such_meeting" })
    if (!mayDecide(actor, meeting.room.keeperId)) return refuse({ code: "not_allowed" })
    const { id, title, eventId, zone, room } = meeting
    const time = timeWords(toMinutes(meeting.startsAt), toMinutes(meeting.endsAt), zone)
    if (meeting.revision !== input.revision)
      return refuse({ code: "booking_changed_meanwhile", title, now: `${time} ${room.title}` })
    const decided = { decidedById: actorId(actor), decidedByName: actor.name, decidedAt: now, note: input.note }
    const status = input.approve ? ("CONFIRMED" as const) : ("DECLINED" as const)
    const data = { ...exactly(meeting), ...decided, status }
    await tx.roomConfirmation.upsert({ where: { meetingId: id }, create: { meetingId: id, ...data }, update: data })
    await writeAudit(tx, actor, {
      eventId,
      action: input.approve ? "confirmation.approve" : "confirmation.decline",
      subject: { kind: "meeting", id, title },
      after: { room: room.title, time, note: input.note, _unlisted: true },
    })
    return accept(null)
  })
