import { writeAudit } from "@/lib/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { writtenMeeting } from "../queries/plan"
import { summaryChanges } from "../rules/summary"
import type { MeetingRefusal } from "../schema"
import { expectCurrent, openMeetings } from "./open"

type Named = { readonly id: string; readonly name: string }

/**
 * Puts one person in the place of another who chairs or speaks at a meeting: in its scope, in the words about who chairs
 * it, and in the agenda. For the caller's transaction.
 */
export async function standInAt(
  tx: Tx,
  actor: Actor,
  ask: { eventId: string; meetingId: string; out: Named; in: Named },
): Promise<Outcome<null, MeetingRefusal>> {
  const opened = await openMeetings(tx, actor, ask.eventId)
  if (!opened.ok) return opened
  const found = await expectCurrent(opened.value, ask.meetingId, null)
  if (!found.ok) return found
  const before = found.value
  const renamed = (text: string): string => text.replaceAll(ask.out.name, ask.in.name)
  const roles = ["CHAIR", "SPEAK"]
  const meetingId = before.id
  await tx.meetingScope.updateMany({
    where: { meetingId, role: { in: roles }, participationId: ask.out.id },
    data: { participationId: ask.in.id },
  })
  for (const { id, speaker } of await tx.agendaItem.findMany({
    where: { meetingId, speaker: { contains: ask.out.name } },
    select: { id: true, speaker: true },
  }))
    await tx.agendaItem.update({ where: { id }, data: { speaker: renamed(speaker) } })
  const row = await tx.meeting.update({
    where: { id: meetingId },
    data: { chairText: renamed(before.chairText), revision: { increment: 1 } },
  })
  const after = await writtenMeeting(tx, row)
  opened.value.wrote([after])
  await writeAudit(tx, actor, {
    eventId: ask.eventId,
    action: "meeting.update",
    subject: { kind: "meeting", id: meetingId, title: before.title },
    ...summaryChanges(await opened.value.summary(before), await opened.value.summary(after)),
  })
  return accept(null)
}
