import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { writtenMeeting } from "../queries/plan"
import type { MeetingRefusal, SetAgenda } from "../schema"
import { keepMeetings } from "./keep"
import { expectCurrent, openMeetings } from "./open"

/** Replaces the agenda of a meeting, in the given order. */
export const setAgenda = (actor: Actor, input: SetAgenda): Promise<Outcome<{ revision: number }, MeetingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<{ revision: number }, MeetingRefusal>> => {
    const opened = await openMeetings(tx, actor, input.eventId)
    if (!opened.ok) return opened
    const found = await expectCurrent(opened.value, input.meetingId, input.revision)
    if (!found.ok) return found
    const { id, title, agenda } = found.value
    await tx.agendaItem.deleteMany({ where: { meetingId: id } })
    await tx.agendaItem.createMany({
      data: input.items.map((item, position) => ({ ...item, meetingId: id, position })),
    })
    const row = await tx.meeting.update({
      where: { id },
      data: { revision: { increment: 1 } },
    })
    opened.value.wrote([await writtenMeeting(tx, row)])
    await writeAudit(tx, actor, {
      eventId: input.eventId,
      action: "meeting.agenda",
      subject: { kind: "meeting", id, title },
      before: agenda.map((item) => ({ ...item })),
      after: input.items,
    })
    await keepMeetings(tx, actor, opened.value, "meeting_agenda", id)
    return accept({ revision: row.revision })
  })
