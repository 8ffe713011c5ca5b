import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { writtenMeeting } from "../queries/plan"
import type { CreateMeeting, MeetingRefusal } from "../schema"
import { rewriteHolds } from "./holds"
import { keepMeetings } from "./keep"
import { linkSessionPeople } from "./link-people"
import { openMeetings } from "./open"
import { checkFields, scopeRows, withNewPeople } from "./write"

/**
 * Creates a meeting at the end of the schedule and holds its room. Refuses `room_taken` (by whom, from, until) when the
 * room is not free, including set-up and clear-away. Returns the id.
 */
export const createMeeting = (actor: Actor, input: CreateMeeting): Promise<Outcome<{ id: string }, MeetingRefusal>> =>
  ledgerTransaction((tx) => writeMeeting(tx, actor, input))

/** `createMeeting` as part of a larger change, in the caller's ledger transaction. */
export async function writeMeeting(
  tx: Tx,
  actor: Actor,
  input: CreateMeeting,
): Promise<Outcome<{ id: string }, MeetingRefusal>> {
  const opened = await openMeetings(tx, actor, input.eventId)
  if (!opened.ok) return opened
  const { event, meetings, summary, wrote } = opened.value
  const checked = await checkFields(opened.value, await withNewPeople(tx, actor, opened.value, input), null)
  if (!checked.ok) return checked
  const position = meetings.reduce((last, meeting) => Math.max(last, meeting.position), -1) + 1
  const row = await tx.meeting.create({
    data: { ...checked.value.data, eventId: event.id, position, scopes: { create: scopeRows(checked.value.items) } },
  })
  const made = await writtenMeeting(tx, row)
  wrote([made])
  await linkSessionPeople(tx, actor, opened.value, [row.id])
  const holds = await rewriteHolds(tx, opened.value, new Set([row.id]))
  if (!holds.ok) return holds
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "meeting.create",
    subject: { kind: "meeting", id: row.id, title: made.title },
    after: await summary(made),
  })
  await keepMeetings(tx, actor, opened.value, "meeting_created", row.id)
  return accept({ id: row.id })
}
