import { isSmallMeeting } from "@/lib/core/events/schema"
import { addSpeakers, removeUnusedSpeakers } from "@/lib/core/people/store/speakers"
import { deletedFrom, type RemovedRows } from "@/lib/core/undo-steps/schema/removed"
import { restoreRows } from "@/lib/core/undo-steps/store/restore-rows"
import type { Actor } from "@/lib/kernel/actor"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { meetingPlansOf } from "../queries/plan"
import { findNewSpeakers, linkPeople, namedIds, unlinkedTexts } from "../rules/link-people"
import type { OpenedMeetings } from "./open"
import { scopeRows } from "./write"

/**
 * Links the chairs and speakers that these sessions name in text to people, and lists those whom the event lacks. Call it after
 * writing the sessions. A single meeting gains nobody, because its form is its list.
 */
export async function linkSessionPeople(
  tx: Tx,
  actor: Actor,
  opened: OpenedMeetings,
  ids: readonly string[],
): Promise<void> {
  const { event } = opened
  const wanted = new Set(ids)
  const sessions = opened.meetings.filter(
    (session) => wanted.has(session.id) && !session.closed && unlinkedTexts(session).length > 0,
  )
  if (sessions.length === 0) return
  const roster = await opened.roster()
  const speakers = isSmallMeeting(event) ? [] : findNewSpeakers(sessions.flatMap(unlinkedTexts), roster)
  const newIds = await addSpeakers(tx, actor, event, speakers)
  if (newIds.length > 0) opened.wrotePeople()
  const created = new Map(
    speakers.flatMap(({ mentions }, at) => mentions.map((text) => [text, newIds[at] ?? ""] as const)),
  )
  const linked = sessions
    .map((before) => ({ before, ...linkPeople(before, roster, created) }))
    .filter(({ before, scopes, agenda }) => !isSame([before.scopes, before.agenda], [scopes, agenda]))
  if (linked.length === 0) return
  const meetingIds = linked.map(({ before }) => before.id)
  await tx.meetingScope.deleteMany({ where: { meetingId: { in: meetingIds } } })
  await tx.meetingScope.createMany({
    data: linked.flatMap(({ before, scopes }) => scopeRows(scopes).map((item) => ({ ...item, meetingId: before.id }))),
  })
  await tx.agendaItem.deleteMany({ where: { meetingId: { in: meetingIds } } })
  await tx.agendaItem.createMany({
    data: linked.flatMap(({ before, agenda }) =>
      agenda.map((item, position) => ({ ...item, meetingId: before.id, position })),
    ),
  })
  opened.wrote(await meetingPlansOf(event.id, tx, meetingIds))
}

/** Takes people off the list who were there only for sessions that no longer name them. */
export async function dropUnnamedSpeakers(tx: Tx, actor: Actor, opened: OpenedMeetings): Promise<void> {
  const named = new Set(opened.meetings.flatMap(namedIds))
  const gone = [...new Set(opened.initial.flatMap(namedIds))].filter((id) => !named.has(id))
  if (gone.length > 0 && (await removeUnusedSpeakers(tx, actor, opened.event.id, gone))) opened.wrotePeople()
}

/** Brings back the people whom `dropUnnamedSpeakers` has removed in a step, before its sessions name them again. */
export async function restoreSpeakers(tx: Tx, opened: OpenedMeetings, removed: RemovedRows): Promise<void> {
  if (deletedFrom(removed, "Participation").length === 0) return
  await restoreRows(tx, { ...removed, deleted: removed.deleted.filter(({ table }) => table !== "Meeting") })
  opened.wrotePeople()
}
