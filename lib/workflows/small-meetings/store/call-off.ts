import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { cancelMeeting, restoreMeeting } from "@/lib/core/meetings/store/cancel"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import type { SmallMeeting } from "../queries/meeting"
import { type Announced, NOBODY_TOLD, openMeeting, passOnLast } from "./announce"
import { asUndoStep } from "./record-step"
import { closeUpAfter, numberAgain } from "./renumber"
import { secureRoom } from "./write-meeting"

type Seen = { meetingId: string; revision: number }

/** A series may have given a cancelled date a time or room that nobody has been asked for. */
async function secureChangedRoom(
  tx: Tx,
  actor: UserActor,
  { id: meetingId, eventId, roomId, startsAt, endsAt }: SmallMeeting["meeting"],
  now: Date,
): Promise<void> {
  if (!roomId || !startsAt || !endsAt) return
  const room = await tx.room.findFirst({ where: { id: roomId, needsApproval: true }, select: { keeperId: true } })
  if (room && (await tx.roomConfirmation.count({ where: { meetingId, roomId, startsAt, endsAt } })) === 0)
    await secureRoom(tx, actor, { eventId, meetingId }, room.keeperId, now)
}

/** Cancels or restores a locked meeting, with its room and its number. Tells nobody. */
export async function writeCancelled(
  tx: Tx,
  actor: UserActor,
  { meeting, bodyId }: SmallMeeting,
  { cancelled, revision }: { cancelled: boolean; revision: number },
  now: Date,
): Promise<Outcome<unknown>> {
  const input = { eventId: meeting.eventId, meetingId: meeting.id, revision }
  const written = await (cancelled ? cancelMeeting(actor, input, now) : restoreMeeting(actor, input))
  if (!written.ok) return written
  if (!cancelled) await secureChangedRoom(tx, actor, meeting, now)
  if (!bodyId) return written
  return (cancelled ? closeUpAfter : numberAgain)({ tx, actor, bodyId, now }, meeting)
}

const setCancelled = (
  actor: UserActor,
  { meetingId, revision }: Seen,
  cancelled: boolean,
  now: Date,
): Promise<Outcome<Announced>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Announced>> => {
    const opened = await openMeeting(tx, actor, meetingId)
    if (!opened.ok) return opened
    if ((opened.value.meeting.cancelledAt !== null) === cancelled) return accept(NOBODY_TOLD)
    const written = await asUndoStep(
      tx,
      actor,
      opened.value,
      cancelled ? "meeting_cancelled" : "meeting_restored",
      () => writeCancelled(tx, actor, opened.value, { cancelled, revision }, now),
    )
    return written.ok ? passOnLast(tx, actor, meetingId, now) : written
  })

/** 取消: calls a small meeting off, frees its room and its number, and tells those who have had the notice. */
export const callOffMeeting = (actor: UserActor, input: Seen, now: Date): Promise<Outcome<Announced>> =>
  setCancelled(actor, input, true, now)

/** 恢复会议: a cancelled meeting takes place after all. Refuses `room_taken` and `number_given_away`. */
export const reinstateMeeting = (actor: UserActor, input: Seen, now: Date): Promise<Outcome<Announced>> =>
  setCancelled(actor, input, false, now)
