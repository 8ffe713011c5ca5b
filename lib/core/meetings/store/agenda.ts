import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { writtenMeeting } from "../queries/plan"
import { changeAgenda } from "../rules/change-agenda"
import type { MeetingRefusal, SetAgenda } from "../schema"
import { keepMeetings } from "./keep"
import { expectCurrent, openMeetings } from "./open"
import { scopeRows } from "./write"

/** Replaces the agenda of a meeting, in the given order. */
export const setAgenda = (actor: Actor, input: SetAgenda): Promise<Outcome<{ revision: number }, MeetingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<{ revision: number }, MeetingRefusal>> => {
    const opened = await openMeetings(tx, actor, input.eventId)
    if (!opened.ok) return opened
    const found = await expectCurrent(opened.value, input.meetingId, input.revision)
    if (!found.ok) return found
    const { id, title, agenda } = found.value
    const changed = changeAgenda(found.value, input.items, await opened.value.roster(), opened.value.event.zone)
    if (!changed.ok) return changed
    const { scopes, scopeText } = changed.value
    if (!isSame(scopes, found.value.scopes)) {
      await tx.meetingScope.deleteMany({ where: { meetingId: id } })
      await tx.meetingScope.createMany({ data: scopeRows(scopes).map((item) => ({ ...item, meetingId: id })) })
    }
    await tx.agendaItem.deleteMany({ where: { meetingId: id } })
    await tx.agendaItem.createMany({
      data: changed.value.agenda.map((item, position) => ({ ...item, meetingId: id, position })),
    })
    const row = await tx.meeting.update({
      where: { id },
      data: { scopeText, revision: { increment: 1 } },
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
