import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { pickJoinDetails } from "@/lib/kernel/joining/details"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { writtenMeeting } from "../queries/plan"
import { slotOf } from "../rules/meeting-time"
import type { CopyMeeting, MeetingRefusal } from "../schema"
import { rewriteHolds } from "./holds"
import { keepMeetings } from "./keep"
import { expectCurrent, openMeetings } from "./open"
import { asDate, scopeRows } from "./write"

/**
 * Copies a meeting to another day at the same clock times, or unscheduled. Copies its scope (with optional people),
 * agenda, length, link, layout and equipment. Does not copy its code, seats, tasks, notices, allowed days, order and pin.
 * Refuses `room_taken` when it keeps its room and that is not free. Returns the id of the copy.
 */
export const copyMeeting = (actor: Actor, input: CopyMeeting): Promise<Outcome<{ id: string }, MeetingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<{ id: string }, MeetingRefusal>> => {
    const opened = await openMeetings(tx, actor, input.eventId)
    if (!opened.ok) return opened
    const { event, meetings } = opened.value
    const found = await expectCurrent(opened.value, input.meetingId, null)
    if (!found.ok) return found
    const source = found.value
    let slot: { from: number | null; to: number | null } = { from: null, to: null }
    if (input.day !== "" && source.from !== null && source.to !== null) {
      const start = fromMinutes(source.from)
      const end = fromMinutes(source.to)
      const nights = dayOf(start, event.zone) === dayOf(end, event.zone) ? 0 : 1
      const endDay = dayOf(new Date(Date.parse(`${input.day}T00:00:00Z`) + nights * 86_400_000), "UTC")
      const made = slotOf(
        { day: input.day, from: timeOf(start, event.zone), to: timeOf(end, event.zone), endDay },
        event.zone,
      )
      if (!made.ok) return made
      slot = made.value
    }
    const { parentId, kind, layout, scopeText, chairText, note, dress, description, track, freeSeating } = source
    const length = source.from !== null && source.to !== null ? source.to - source.from : (source.minutes ?? null)
    const row = await tx.meeting.create({
      data: {
        eventId: event.id,
        parentId,
        title: input.title,
        kind,
        startsAt: asDate(slot.from),
        endsAt: asDate(slot.to),
        roomId: input.keepRoom ? source.roomId : null,
        otherRoomIds: input.keepRoom ? [...(source.otherRoomIds ?? [])] : [],
        ...pickJoinDetails(source),
        layout,
        scopeText,
        chairText,
        note,
        dress,
        description,
        track,
        freeSeating,
        minutes: length,
        equipment: [...(source.equipment ?? [])],
        position: meetings.reduce((last, meeting) => Math.max(last, meeting.position), -1) + 1,
        scopes: { create: scopeRows(source.scopes) },
        agenda: { create: source.agenda.map((item, position) => ({ ...item, position })) },
      },
    })
    opened.value.wrote([await writtenMeeting(tx, row)])
    const holds = await rewriteHolds(tx, opened.value, new Set([row.id]))
    if (!holds.ok) return holds
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "meeting.copy",
      subject: { kind: "meeting", id: row.id, title: row.title },
      after: { from: source.title, code: source.code },
    })
    await keepMeetings(tx, actor, opened.value, "meeting_created", row.id)
    return accept({ id: row.id })
  })
