import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { makesRing } from "../rules/tree"
import type { MeetingRefusal, PlaceMeeting } from "../schema"
import { rewriteHolds } from "./holds"
import { expectCurrent, openMeetings } from "./open"

/**
 * Moves a meeting in the tree: under another one and before a sibling. Its time and room stay. Refuses `meeting_ring`
 * when this would create a cycle. A meeting that no longer shares its parent's room hold gets one of its own, contested
 * if the room is taken.
 */
export const placeMeeting = (actor: Actor, input: PlaceMeeting): Promise<Outcome<null, MeetingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<null, MeetingRefusal>> => {
    const opened = await openMeetings(tx, actor, input.eventId)
    if (!opened.ok) return opened
    const { event, meetings, find, wrote } = opened.value
    const found = await expectCurrent(opened.value, input.meetingId, null)
    if (!found.ok) return found
    const meeting = found.value
    const parent = input.parentId === null ? undefined : find(input.parentId)
    if (input.parentId !== null && !parent) return refuse({ code: "no_such_parent" })
    if (makesRing(meetings, meeting.id, input.parentId)) return refuse({ code: "meeting_ring" })
    const order = meetings.filter((other) => other.id !== meeting.id)
    const before = input.beforeId === null ? -1 : order.findIndex((other) => other.id === input.beforeId)
    order.splice(before < 0 ? order.length : before, 0, meeting)
    for (const [position, other] of order.entries())
      if (other.position !== position) await tx.meeting.update({ where: { id: other.id }, data: { position } })
    wrote(order.map((other, position) => ({ ...other, position })))
    if (meeting.parentId !== input.parentId) {
      await tx.meeting.update({
        where: { id: meeting.id },
        data: { parentId: input.parentId, revision: { increment: 1 } },
      })
      wrote([
        { ...meeting, parentId: input.parentId, revision: meeting.revision + 1, position: order.indexOf(meeting) },
      ])
      const holds = await rewriteHolds(tx, opened.value, new Set())
      if (!holds.ok) return holds
    }
    const old = meeting.parentId === null ? undefined : find(meeting.parentId)
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "meeting.place",
      subject: { kind: "meeting", id: meeting.id, title: meeting.title },
      before: { parent: old?.title ?? "", position: meeting.position },
      after: { parent: parent?.title ?? "", position: order.indexOf(meeting) },
    })
    return accept(null)
  })
