import { writeAudit } from "@/lib/core/audit/store"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { Actor } from "@/lib/kernel/actor"
import { clauses } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { writtenMeeting } from "../queries/plan"
import type { MeetingRoster } from "../queries/roster"
import { everybodyText, withAttendees } from "../rules/attendees"
import { describeCalls } from "../rules/call-text"
import { withCalls } from "../rules/item-calls"
import { isOpenSession } from "../rules/open-session"
import { resolveScope } from "../rules/resolve"
import type { ItemCall, MeetingPlan, MeetingRefusal } from "../schema"
import { rewriteHolds } from "./holds"
import { keepMeetings } from "./keep"
import { type OpenedMeetings, openMeetings } from "./open"
import { scopeRows } from "./write"

type Written = Promise<Outcome<{ meetings: number }, MeetingRefusal>>

/** Gives sessions other attendees, as one change that can be undone. */
export async function writeAttendeesIn(
  tx: Tx,
  actor: Actor,
  eventId: string,
  change: (opened: OpenedMeetings, roster: MeetingRoster) => MeetingPlan[],
): Written {
  const opened = await openMeetings(tx, actor, eventId)
  if (!opened.ok) return opened
  const roster = await opened.value.roster()
  const changed = change(opened.value, roster)
  const summary = (meeting: MeetingPlan): { scope: string } => {
    const { scopeText, scopes } = meeting
    const all = scopeText && `${scopeText} (${resolveScope(scopes, roster.participants, ["ATTEND"]).size})`
    const calls = describeCalls(meeting, roster.participants, opened.value.event.zone, officeLocale())
    return { scope: clauses([all, ...calls.map(({ text }) => text)], officeLocale()) }
  }
  for (const meeting of changed) {
    const { id, title, scopeText, scopes } = meeting
    await tx.meetingScope.deleteMany({ where: { meetingId: id } })
    const row = await tx.meeting.update({
      where: { id },
      data: { scopeText, revision: { increment: 1 }, scopes: { create: scopeRows(scopes) } },
    })
    await writeAudit(tx, actor, {
      eventId,
      action: "meeting.update",
      subject: { kind: "meeting", id, title },
      before: summary(opened.value.find(id) ?? meeting),
      after: summary(meeting),
    })
    opened.value.wrote([await writtenMeeting(tx, row)])
  }
  const holds = await rewriteHolds(tx, opened.value, new Set<string>())
  if (!holds.ok) return holds
  await keepMeetings(tx, actor, opened.value, "meeting_changed", changed[0]?.id ?? "")
  return accept({ meetings: changed.length })
}

const writeAttendees = (actor: Actor, eventId: string, change: Parameters<typeof writeAttendeesIn>[3]): Written =>
  ledgerTransaction((tx) => writeAttendeesIn(tx, actor, eventId, change))

/** Assigns everybody to a session, if it is still open. */
export const assignEverybody = (
  actor: Actor,
  { eventId, meetingId }: { eventId: string; meetingId: string },
): Written =>
  writeAttendees(actor, eventId, ({ meetings, event }, roster) =>
    meetings
      .filter((meeting) => meeting.id === meetingId && isOpenSession(meeting, eventTraits(event)))
      .map((meeting) => withAttendees(meeting, everybodyText(), roster)),
  )

/** Calls people for items of a meeting's agenda. `calls`: by participation id, checked by the caller. */
export const callForItems = (
  actor: Actor,
  { eventId, meetingId }: { eventId: string; meetingId: string },
  calls: ReadonlyMap<string, ItemCall>,
): Written =>
  writeAttendees(actor, eventId, ({ meetings }) =>
    meetings
      .filter(({ id }) => id === meetingId)
      .map((meeting) => ({ ...meeting, scopes: withCalls(meeting.scopes, calls) })),
  )
