import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { removeRows } from "@/lib/core/undo-steps/store/remove-rows"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { meetingDependents } from "../queries/dependents"
import type { DeleteMeeting, MeetingRefusal } from "../schema"
import { rewriteHolds } from "./holds"
import { keepMeetings } from "./keep"
import { expectCurrent, openMeetings } from "./open"

/**
 * Deletes a meeting. Unless `confirmed`, refuses `meeting_has_more` with the counts when there are meetings below it,
 * seats, tasks or notices. Once confirmed, its seats and tasks are deleted, its notices are kept, and the meetings
 * below it move up to its parent. Undo brings all of it back.
 */
export const deleteMeeting = (actor: Actor, input: DeleteMeeting): Promise<Outcome<null, MeetingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<null, MeetingRefusal>> => {
    const opened = await openMeetings(tx, actor, input.eventId)
    if (!opened.ok) return opened
    const found = await expectCurrent(opened.value, input.meetingId, null)
    if (!found.ok) return found
    if ((await tx.register.count({ where: { meetingId: input.meetingId } })) > 0)
      return refuse({ code: "meeting_has_register" })
    if ((await tx.minutes.count({ where: { meetingId: input.meetingId } })) > 0)
      return refuse({ code: "meeting_has_minutes" })
    const { children, seats, tasks, notices, sheets } = await meetingDependents(input.meetingId, tx)
    if (!input.confirmed && children + seats + tasks + notices + sheets > 0)
      return refuse({ code: "meeting_has_more", children, seats, tasks, notices, sheets })
    const { id, title, parentId } = found.value
    const summary = await opened.value.summary(found.value)
    const below = opened.value.meetings.filter((meeting) => meeting.parentId === id)
    await tx.meeting.updateMany({ where: { parentId: id }, data: { parentId, revision: { increment: 1 } } })
    await removeRows(tx, "Meeting", [id])
    opened.value.wrote(
      below.map((meeting) => ({ ...meeting, parentId, revision: meeting.revision + 1 })),
      [id],
    )
    const holds = await rewriteHolds(tx, opened.value, new Set())
    if (!holds.ok) return holds
    await writeAudit(tx, actor, {
      eventId: input.eventId,
      action: "meeting.delete",
      subject: { kind: "meeting", id, title },
      before: { ...summary, children, seats, tasks, notices },
    })
    await keepMeetings(tx, actor, opened.value, "meeting_deleted", id)
    return accept(null)
  })
