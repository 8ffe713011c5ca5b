import type { Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { roomsKey } from "@/lib/core/meetings/rules/rooms"
import { unlistedSpeakerLines } from "@/lib/core/meetings/store/unlisted-speakers"
import { loadMailWriter } from "@/lib/core/notices/queries/mail-writer"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { enqueue } from "@/lib/core/notices/store/outbox"
import { roundStart } from "@/lib/core/notices/store/tell-people"
import { LAST_ADDRESS } from "@/lib/core/people/store/addresses"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { askFirst } from "@/lib/platform/editing"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import type { PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { findRemovedIds, isAhead, loadRemovedPeople } from "../queries/removed"

const say = wordsOf("undo")

/**
 * Tells those whom a version takes off the list, forgets their addresses, and returns the number of messages.
 * 待通知 holds only listed people, so the user is shown whom no channel reaches.
 */
export async function tellRemoved(writing: Writing, before: PlanSnapshot, after: PlanSnapshot): Promise<number> {
  const { tx, event, now } = writing
  const people = await loadRemovedPeople(writing, before, after)
  const ids = findRemovedIds(before, after)
  if (ids.length > 0) await tx.heardFact.deleteMany({ where: { part: LAST_ADDRESS, participationId: { in: ids } } })
  if (people.length === 0) return 0
  const reached = people.filter(({ route }) => route.length > 0)
  const writeMail = await loadMailWriter(tx, event)
  const words = (locale: Locale): ToldWords => {
    const t = wordsFor(locale, "notices")
    return { title: t("changes.personalTitle"), body: t("changes.unlisted", { event: event.title }), lines: [] }
  }
  const round = `change:${newId()}`
  const messages = reached.map((person) => ({
    kind: "change",
    round,
    dedupeKey: `${round}:${person.id}`,
    channel: person.route[0],
    fallback: person.route.slice(1),
    nextTryAt: roundStart(reached.length, now),
    payload: writeMail(person, "change", words),
  }))
  await enqueue(tx, messages, now)
  const names = people.filter(({ route }) => route.length === 0).map(({ name }) => name)
  const line = say((t, locale) => t("tell.removed", { names: listed(names, locale) }))
  if (names.length > 0) askFirst(tx, [{ title: say((t) => t("tell.title")), lines: [line] }])
  return reached.length
}

const placing = (meeting?: SnapshotMeeting): string =>
  [meeting?.startsAt, meeting?.endsAt, meeting && roomsKey(meeting), meeting?.cancelled].join()

/** Shows the user the chairs and speakers who are not on the list, and whose meeting a version moves or cancels. */
export function askToTellSpeakers({ tx, now }: Writing, before: PlanSnapshot, after: PlanSnapshot): void {
  const present = new Map(after.meetings.map((meeting) => [meeting.id, meeting]))
  const changed = before.meetings.filter(
    (meeting) => isAhead(meeting, now) && placing(meeting) !== placing(present.get(meeting.id)),
  )
  const lines = unlistedSpeakerLines(changed, [...before.people, ...after.people]).map(({ words }) => words)
  if (lines.length > 0) askFirst(tx, [{ title: say((t) => t("tell.title")), lines }])
}
