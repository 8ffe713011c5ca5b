import { openChannels } from "@/lib/core/channels/queries"
import { hasOpenChannel, routeOf } from "@/lib/core/channels/rules"
import { channelOrder } from "@/lib/core/channels/schema"
import type { Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { unlistedSpeakerLines } from "@/lib/core/meetings/store/unlisted-speakers"
import type { Recipient } from "@/lib/core/notices/queries/mail-writer"
import { loadMailWriter } from "@/lib/core/notices/queries/mail-writer"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { enqueue } from "@/lib/core/notices/store/outbox"
import { roundStart } from "@/lib/core/notices/store/tell-people"
import { LAST_ADDRESS, lastAddress } from "@/lib/core/people/store/addresses"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { askFirst } from "@/lib/platform/editing"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import type { PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"

const say = wordsOf("undo")

/** The people whom `after` drops, without those who are still on the list in another row. Forgets their addresses. */
async function takeRemovedPeople(
  { tx, event }: Writing,
  before: PlanSnapshot,
  after: PlanSnapshot,
): Promise<Recipient[]> {
  const staying = new Set(after.people.map(({ id }) => id))
  const ids = before.people.map(({ id }) => id).filter((id) => !staying.has(id))
  if (ids.length === 0) return []
  const rows = await tx.$queryRaw<{ id: string; personId: string; value: unknown }[]>`
    WITH taken AS (DELETE FROM "HeardFact" WHERE part = ${LAST_ADDRESS} AND "participationId" = ANY(${ids}) RETURNING *)
    SELECT DISTINCT ON ("participationId") "participationId" AS id, key AS "personId", value FROM taken WHERE NOT EXISTS (
      SELECT FROM "Participation" place JOIN "Person" person ON person.id = place."personId"
      WHERE "eventId" = ${event.id} AND "listedUntil" IS NULL AND NOT "tasksOnly" AND (person.id = key
        OR person.name = value->>0 AND lower(email) = lower(value->>1) AND (email <> '' OR phone = value->>2)))
    ORDER BY "participationId", taken.id DESC`
  const open = await openChannels(tx)
  return rows.map(({ id, personId, value }) => {
    const [name, email, phone, chosen] = lastAddress.parse(value)
    const route = routeOf(open, { email, phone }, chosen && channelOrder.parse(chosen))
    return { id, personId, name, email, phone, isPlaceholder: false, route: hasOpenChannel(open, route) ? route : [] }
  })
}

/** Tells those whom a version takes off the list. 待通知 holds only listed people, so the user is shown whom no channel reaches. */
export async function tellRemoved(writing: Writing, before: PlanSnapshot, after: PlanSnapshot): Promise<void> {
  const { tx, event, now } = writing
  const people = await takeRemovedPeople(writing, before, after)
  if (people.length === 0 || !before.meetings.some((meeting) => isAhead(meeting, now))) return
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
  const lines = Array.from(
    groupedBy(people, ({ route }) => (route.length > 0 ? "sent" : "toCall")),
    ([way, some]) =>
      say((t, locale) =>
        t("tell.removed", {
          way,
          names: listed(
            some.map(({ name }) => name),
            locale,
          ),
        }),
      ),
  )
  askFirst(tx, [{ title: say((t) => t("tell.title")), lines }])
}

const isAhead = ({ cancelled, endsAt }: SnapshotMeeting, now: Date): boolean =>
  !cancelled && endsAt !== null && new Date(endsAt) > now

const placing = (meeting?: SnapshotMeeting): string =>
  [meeting?.startsAt, meeting?.endsAt, meeting?.roomId, meeting?.cancelled].join()

/** Shows the user the chairs and speakers who are not on the list, and whose meeting a version moves or cancels. */
export function askToTellSpeakers({ tx, now }: Writing, before: PlanSnapshot, after: PlanSnapshot): void {
  const present = new Map(after.meetings.map((meeting) => [meeting.id, meeting]))
  const changed = before.meetings.filter(
    (meeting) => isAhead(meeting, now) && placing(meeting) !== placing(present.get(meeting.id)),
  )
  const lines = unlistedSpeakerLines(changed, [...before.people, ...after.people]).map(({ words }) => words)
  if (lines.length > 0) askFirst(tx, [{ title: say((t) => t("tell.title")), lines }])
}
