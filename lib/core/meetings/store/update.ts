import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { writtenMeeting } from "../queries/plan"
import { roomsKey } from "../rules/rooms"
import { summaryChanges } from "../rules/summary"
import type { MeetingRefusal, UpdateMeeting } from "../schema"
import { rewriteHolds } from "./holds"
import { keepMeetings } from "./keep"
import { linkSessionPeople } from "./link-people"
import { expectCurrent, openMeetings } from "./open"
import { checkFields, scopeRows, withNewPeople } from "./write"

/**
 * Saves the form of a meeting. Refuses `meeting_changed_meanwhile` for an outdated form, and `room_taken` when a new
 * time or room is not free. A conflict that existed before does not prevent other changes.
 */
export const updateMeeting = (
  actor: Actor,
  input: UpdateMeeting,
): Promise<Outcome<{ revision: number }, MeetingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<{ revision: number }, MeetingRefusal>> => {
    const opened = await openMeetings(tx, actor, input.eventId)
    if (!opened.ok) return opened
    const { event, summary, wrote } = opened.value
    const stored = opened.value.find(input.meetingId)?.revision
    const isStale = input.revision !== null && (await isOutdated(tx, { id: input.meetingId }, stored, input.revision))
    const found = await expectCurrent(opened.value, input.meetingId, isStale ? input.revision : null)
    if (!found.ok) return found
    const before = found.value
    const checked = await checkFields(opened.value, await withNewPeople(tx, actor, opened.value, input), before.id)
    if (!checked.ok) return checked
    const { data, from, to, items } = checked.value
    if (
      data.freeSeating &&
      !before.freeSeating &&
      (await tx.seatingPlan.count({ where: { meetingId: before.id } })) > 0
    )
      return refuse({ code: "meeting_has_seats" })
    await tx.meetingScope.deleteMany({ where: { meetingId: before.id } })
    const row = await tx.meeting.update({
      where: { id: before.id },
      data: { ...data, revision: { increment: 1 }, scopes: { create: scopeRows(items) } },
    })
    const after = await writtenMeeting(tx, row)
    wrote([after])
    await linkSessionPeople(tx, actor, opened.value, [row.id])
    const booked = before.from !== from || before.to !== to || roomsKey(before) !== roomsKey(data)
    const holds = await rewriteHolds(tx, opened.value, new Set(booked ? [row.id] : []))
    if (!holds.ok) return holds
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "meeting.update",
      subject: { kind: "meeting", id: row.id, title: after.title },
      ...summaryChanges(await summary(before), await summary(after)),
    })
    await keepMeetings(tx, actor, opened.value, "meeting_changed", row.id)
    return accept({ revision: after.revision })
  })
