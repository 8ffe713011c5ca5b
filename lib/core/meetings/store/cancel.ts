import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import type { TermRefusal } from "@/lib/core/events/rules/terms"
import { checkEventTerm } from "@/lib/core/events/store/check-term"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { CancelMeeting, MeetingRefusal } from "../schema"
import { rewriteHolds } from "./holds"
import { keepMeetings } from "./keep"
import { expectCurrent, openMeetings } from "./open"

const setCancelled = (
  actor: Actor,
  input: CancelMeeting,
  cancelledAt: Date | null,
): Promise<Outcome<{ revision: number }, MeetingRefusal | TermRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<{ revision: number }, MeetingRefusal | TermRefusal>> => {
    const opened = await openMeetings(tx, actor, input.eventId)
    if (!opened.ok) return opened
    const found = await expectCurrent(opened.value, input.meetingId, input.revision)
    if (!found.ok) return found
    const { id, title, revision, cancelled } = found.value
    if (cancelled === (cancelledAt !== null)) return accept({ revision })
    const inTerm = cancelledAt ? accept(null) : await checkEventTerm(tx, input.eventId, opened.value.event.startsOn)
    if (!inTerm.ok) return inTerm
    await tx.meeting.update({ where: { id }, data: { cancelledAt, revision: { increment: 1 } } })
    opened.value.wrote([{ ...found.value, cancelled: !cancelled, revision: revision + 1 }])
    const holds = await rewriteHolds(tx, opened.value, new Set(cancelledAt ? [] : [id]))
    if (!holds.ok) return holds
    await writeAudit(tx, actor, {
      eventId: input.eventId,
      action: cancelledAt ? "meeting.cancel" : "meeting.restore",
      subject: { kind: "meeting", id, title },
      before: { cancelled },
      after: { cancelled: !cancelled },
    })
    await keepMeetings(tx, actor, opened.value, cancelledAt ? "meeting_cancelled" : "meeting_restored", id)
    return accept({ revision: revision + 1 })
  })

/** Cancels a meeting. It stays in the schedule, struck through, and its room becomes free. */
export const cancelMeeting = (actor: Actor, input: CancelMeeting, now: Date) => setCancelled(actor, input, now)

/** Restores a cancelled meeting. Refuses `room_taken` when its room is no longer free. */
export const restoreMeeting = (actor: Actor, input: CancelMeeting) => setCancelled(actor, input, null)

/** Cancels or restores these meetings, whatever their revision. */
export async function changeMeetings(
  { tx, actor, event, now }: Writing,
  meetingIds: readonly string[],
  change: typeof cancelMeeting,
): Promise<Outcome<unknown>> {
  const meetings = await tx.meeting.findMany({
    where: { id: { in: [...meetingIds] } },
    select: { id: true, revision: true },
  })
  for (const { id, revision } of meetings) {
    const changed = await change(actor, { eventId: event.id, meetingId: id, revision }, now)
    if (!changed.ok) return changed
  }
  return accept(null)
}
