import { bodyHeadOf } from "@/lib/core/directory/queries/bodies"
import { mayRunEvent } from "@/lib/core/events/policy"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { type EventHead, isSmallMeeting, publishesDirectly } from "@/lib/core/events/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Meeting } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { CHECKER_ROLES } from "../policy"

export type SmallMeeting = EventAccess & { meeting: Meeting; bodyId: string | null; mayRun: boolean }

/** Null when there is no such meeting, when it is part of a large event, or when the actor may not see it. */
export async function smallMeetingFor(actor: Actor, meetingId: string, tx: Tx = db()): Promise<SmallMeeting | null> {
  const row = await tx.meeting.findUnique({
    where: { id: meetingId },
    include: { event: { select: { bodyId: true, archivedAt: true } } },
  })
  const access = row && (await eventFor(actor, row.eventId, tx))
  if (!row || !access || !isSmallMeeting(access.event)) return null
  const { event, ...meeting } = row
  return {
    ...access,
    meeting,
    bodyId: event.bodyId,
    mayRun: !event.archivedAt && mayRunEvent(actor, access.membership),
  }
}

/** The address of the edit form of this event's meeting. Null unless it is a small meeting that the actor runs. */
export async function findEditForm(actor: Actor, eventId: string): Promise<string | null> {
  const row = await db().meeting.findFirst({ where: { eventId, event: { kind: "meeting" } }, select: { id: true } })
  return row && (await smallMeetingFor(actor, row.id))?.mayRun ? `/meetings/${row.id}/edit` : null
}

export type Checker = { id: string; name: string }

/** The accounts that can check a notice. */
export async function possibleCheckers(tx: Tx = db()): Promise<Checker[]> {
  const where = { disabledAt: null, role: { in: [...CHECKER_ROLES] } }
  const users = await tx.user.findMany({ where, select: { id: true, displayName: true }, orderBy: { id: "asc" } })
  return users.map(({ id, displayName }) => ({ id, name: displayName }))
}

/**
 * Who checks what `senderId` sends for this body: its own checker, or else the office's. Null when no check is wanted, or when the
 * sender is the only one named. "missing" when one is wanted and no account that can check is named.
 */
export async function checkerFor(tx: Tx, bodyId: string | null, senderId: string): Promise<Checker | "missing" | null> {
  const body = bodyId === null ? null : await tx.body.findUnique({ where: { id: bodyId } })
  const { secondPerson = "office", checkerId = "" } = body ? bodyHeadOf(body).settings : {}
  const { meetingCheckerId } = await officeSettingsOf(tx)
  if (secondPerson === "no" || (secondPerson === "office" && meetingCheckerId === "")) return null
  const possible = await possibleCheckers(tx)
  const named = [checkerId, meetingCheckerId].flatMap((id) => possible.find((user) => user.id === id) ?? [])
  return named.length === 0 ? "missing" : (named.find(({ id }) => id !== senderId) ?? null)
}

/** `checkerFor` the body of this event. */
export async function checkerOfEvent(tx: Tx, eventId: string, senderId: string): ReturnType<typeof checkerFor> {
  const { bodyId } = await tx.event.findUniqueOrThrow({ where: { id: eventId }, select: { bodyId: true } })
  return checkerFor(tx, bodyId, senderId)
}

/** Whether what the actor changes in this event goes out without a check. */
export const goesOutUnchecked = async (actor: Actor, event: EventHead, tx: Tx = db()): Promise<boolean> =>
  publishesDirectly(event) || (isSmallMeeting(event) && (await checkerOfEvent(tx, event.id, actorId(actor))) === null)

/** Why people cannot be called to the room yet: it waits for approval, was refused, or somebody else has it. */
export async function roomObstacle(tx: Tx, meeting: Meeting): Promise<"requested" | "declined" | "taken" | null> {
  const { id, roomId, startsAt, endsAt, cancelledAt } = meeting
  if (cancelledAt || !roomId || !startsAt || !endsAt) return null
  const lost = { cause: "MEETING", causeId: id, subjectKind: "ROOM", role: "", exclusive: false }
  if ((await tx.occupancy.count({ where: lost })) > 0) return "taken"
  if ((await tx.room.count({ where: { id: roomId, needsApproval: true } })) === 0) return null
  const approval = await tx.roomConfirmation.findFirst({ where: { meetingId: id, roomId, startsAt, endsAt } })
  return approval?.status === "CONFIRMED" ? null : approval?.status === "DECLINED" ? "declined" : "requested"
}

/** Whether the notice of a small meeting is with its people or with the checker. Callers check permissions. */
export const hasGoneOut = async (eventId: string, tx: Tx = db()): Promise<boolean> =>
  (await tx.planVersion.count({ where: { eventId, status: { in: ["PUBLISHED", "PROPOSED"] } } })) > 0

/** A chart outweighs `freeSeating`, because an undo on the schedule can bring back free seating and leave the chart. */
export const assignsSeats = async (
  tx: Tx,
  { id, freeSeating }: Pick<Meeting, "id" | "freeSeating">,
): Promise<boolean> => !freeSeating || (await tx.seatingPlan.count({ where: { meetingId: id } })) > 0

export const hasSeats = async (meeting: Pick<Meeting, "id" | "freeSeating" | "roomId">): Promise<boolean> =>
  meeting.roomId !== null && (await assignsSeats(db(), meeting))
