import { type AuditRecord, writeAudits } from "@/lib/core/audit/store"
import type { ChangedSince } from "@/lib/core/undo-steps/queries/later"
import type { RemovedRows } from "@/lib/core/undo-steps/schema/removed"
import { referringTables, removeRows } from "@/lib/core/undo-steps/store/remove-rows"
import { restoreRows } from "@/lib/core/undo-steps/store/restore-rows"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { writtenMeeting } from "../queries/plan"
import { isAsBefore, stateOf } from "../rules/changes"
import { roomIdsOf, roomsKey } from "../rules/rooms"
import { summaryChanges } from "../rules/summary"
import { makesRing } from "../rules/tree"
import type { MeetingPlan, MeetingRefusal, ScopeItem } from "../schema"
import type { MeetingChange, MeetingState } from "../schema/step"
import { rewriteHolds } from "./holds"
import { dropUnnamedSpeakers, restoreSpeakers } from "./link-people"
import type { OpenedMeetings } from "./open"
import { asDate, scopeRows } from "./write"

type InUse = { readonly code: "meeting_in_use"; readonly title: string }

/**
 * Makes recorded changes of meetings, to take a step back or to make it again: all or none. Rooms, codes and the tree are
 * checked as for any change. Refuses `changed_since` when a value is no longer as the change found it, so that nobody's later
 * work is lost, and `meeting_in_use` instead of taking back a new meeting that something refers to by now. Returns the new revisions.
 */
export async function turnMeetings(
  tx: Tx,
  actor: Actor,
  opened: OpenedMeetings,
  changes: readonly MeetingChange[],
  removed: RemovedRows,
  action: "meeting.undo" | "meeting.redo",
): Promise<Outcome<Record<string, number>, MeetingRefusal | ChangedSince | InUse>> {
  const stray = changes.find((change) => !isAsBefore(opened.find(change.id), change))
  if (stray) return refuse({ code: "changed_since", id: stray.id, title: stray.title })
  await restoreSpeakers(tx, opened, removed)
  const records: AuditRecord[] = []
  const taking = new Set<string>()
  const revisions: Record<string, number> = {}
  // What comes back first: others may belong below it. What goes, last.
  for (const change of [...changes].sort((a, b) => rankOf(a) - rankOf(b))) {
    const before = opened.find(change.id)
    const written = change.after
      ? await writeState(tx, opened, change.id, change.after, before, removed)
      : await remove(tx, opened, change, action === "meeting.redo")
    if (!written.ok) return written
    const after = written.value
    if (after) revisions[after.id] = after.revision
    if (after && (!before || isElsewhere(before, after))) taking.add(after.id)
    const summaries = [before && (await opened.summary(before)), after && (await opened.summary(after))] as const
    const subject = { kind: "meeting", id: change.id, title: after?.title ?? change.title }
    records.push({
      eventId: opened.event.id,
      action,
      subject,
      ...(summaries[0] && summaries[1]
        ? summaryChanges(summaries[0], summaries[1])
        : { before: summaries[0], after: summaries[1] }),
    })
  }
  await dropUnnamedSpeakers(tx, actor, opened)
  const holds = await rewriteHolds(tx, opened, taking)
  if (!holds.ok) return holds
  await writeAudits(tx, actor, records)
  return accept(revisions)
}

const rankOf = ({ before, after }: MeetingChange): number => (before === null ? 0 : after === null ? 2 : 1)
const isElsewhere = (a: MeetingPlan, b: MeetingPlan): boolean =>
  a.from !== b.from || a.to !== b.to || roomsKey(a) !== roomsKey(b) || a.cancelled !== b.cancelled

/** Tables that are part of a meeting's own state. */
export const OWN_PARTS: readonly string[] = ["MeetingScope", "AgendaItem"]

/** A deletion that is made `again` can be taken back once more, so it may take along whatever refers to the meeting. */
async function remove(
  tx: Tx,
  opened: OpenedMeetings,
  { id, title }: MeetingChange,
  again: boolean,
): Promise<Outcome<null, MeetingRefusal | InUse>> {
  if ((await tx.register.count({ where: { meetingId: id } })) > 0) return refuse({ code: "meeting_has_register" })
  if ((await tx.minutes.count({ where: { meetingId: id } })) > 0) return refuse({ code: "meeting_has_minutes" })
  const referring = await referringTables(tx, "Meeting", [id])
  if (referring.some((table) => (again ? table === "Meeting" : !OWN_PARTS.includes(table))))
    return refuse({ code: "meeting_in_use", title })
  await removeRows(tx, "Meeting", [id])
  opened.wrote([], [id])
  return accept(null)
}

/** Puts values into a meeting, or brings it back: with the rows that were `removed`, else from its whole state. */
export async function writeState(
  tx: Tx,
  opened: OpenedMeetings,
  id: string,
  values: Partial<MeetingState>,
  before: MeetingPlan | undefined,
  removed: RemovedRows,
): Promise<Outcome<MeetingPlan, MeetingRefusal>> {
  const state = { ...(before && stateOf(before)), ...values } as MeetingState
  const { from, to, cancelled, scopes, agenda, ...columns } = state
  if (columns.parentId !== null && !opened.find(columns.parentId)) return refuse({ code: "no_such_parent" })
  if (before && makesRing(opened.meetings, id, columns.parentId)) return refuse({ code: "meeting_ring" })
  for (const roomId of roomIdsOf(columns))
    if ((await opened.roomName(roomId)) === null) return refuse({ code: "no_such_room" })
  const twin = columns.code === "" ? undefined : opened.meetings.find((m) => m.code === columns.code && m.id !== id)
  if (twin) return refuse({ code: "code_taken", meetingCode: twin.code, title: twin.title })
  const { id: eventId, draftRevision } = opened.event
  // Above every revision it has had.
  const revision = draftRevision + 1
  if (!before) {
    await restoreRows(tx, removed)
    const [back] = await tx.meeting.updateManyAndReturn({ where: { id }, data: { revision } })
    if (back) return accept(await noted(tx, opened, back))
  }
  const listed = new Set(values.scopes ? (await opened.roster()).participants.map((person) => person.id) : [])
  const optionIds = values.scopes ? (await opened.roster()).signUps?.map(({ optionId }) => optionId) : []
  const data = {
    ...columns,
    startsAt: asDate(from),
    endsAt: asDate(to),
    ...(before?.cancelled === cancelled ? {} : { cancelledAt: cancelled ? clock.now() : null }),
    ...(values.scopes && {
      // Those who have left the event since are left out.
      scopes: {
        create: scopeRows(
          (scopes as ScopeItem[]).filter(
            ({ participationId, optionId }) =>
              (participationId === null || listed.has(participationId)) && (!optionId || optionIds?.includes(optionId)),
          ),
        ),
      },
    }),
    ...(values.agenda && { agenda: { create: agenda.map((item, position) => ({ ...item, position })) } }),
  }
  if (before && values.scopes) await tx.meetingScope.deleteMany({ where: { meetingId: id } })
  if (before && values.agenda) await tx.agendaItem.deleteMany({ where: { meetingId: id } })
  const row = before
    ? await tx.meeting.update({ where: { id }, data: { ...data, revision: { increment: 1 } } })
    : await tx.meeting.create({ data: { ...data, id, eventId, revision } })
  return accept(await noted(tx, opened, row))
}

async function noted(tx: Tx, opened: OpenedMeetings, row: Parameters<typeof writtenMeeting>[1]): Promise<MeetingPlan> {
  const written = await writtenMeeting(tx, row)
  opened.wrote([written])
  return written
}
