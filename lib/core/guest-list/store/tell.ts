import { routedPeople } from "@/lib/core/channels/queries"
import { hasOpenChannel } from "@/lib/core/channels/rules"
import type { Writing } from "@/lib/core/contracts/change"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { dayOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { NEEDS_NO_PLACE } from "../queries/attendees"
import { loadDeclinedParties } from "../queries/party"
import { declinedPartyLines } from "../rules/party-lines"

type Turned = { to: string; optionId: string; title: string; guest: string; isWaiting: boolean; held: string | null }

/**
 * Tells people that they have got a place, or wait for one. A guest's host is told for them. Before the reply form is opened
 * or a version is published nobody knows of their place, and nobody is told.
 */
export async function tellAboutPlaces({ tx, event, now }: Writing, answerIds: readonly string[]): Promise<void> {
  if (answerIds.length === 0 || dayOf(now, event.zone) > event.endsOn) return
  const rows = await tx.$queryRaw<Turned[]>`
    SELECT coalesce(place."guestOfId", place.id) AS "to", o.id AS "optionId", CASE WHEN q.kind = 'YES_NO' THEN q.label ELSE o.label END AS title,
      CASE WHEN place."guestOfId" IS NULL THEN '' ELSE person.name END AS guest, a."isWaiting",
      (SELECT kept.label FROM "QuestionAnswer" held JOIN "QuestionOption" kept ON kept.id = held."optionId"
        WHERE held.id = a."replacesId" AND NOT held."isWaiting") AS held
    FROM "QuestionAnswer" a JOIN "QuestionOption" o ON o.id = a."optionId" JOIN "Question" q ON q.id = o."questionId"
      JOIN "Participation" place ON place.id = a."participationId" JOIN "Person" person ON person.id = place."personId"
    WHERE a.id = ANY(${[...answerIds]}::text[]) AND q."eventId" = ${event.id} AND NOT ${NEEDS_NO_PLACE}
      AND (EXISTS (SELECT FROM "ReplyForm" WHERE "eventId" = ${event.id} AND "isOpen")
        OR EXISTS (SELECT FROM "PlanVersion" WHERE "eventId" = ${event.id} AND status = 'PUBLISHED'))
    ORDER BY a.id`
  const byPerson = groupedBy(rows, ({ to }) => to)
  if (byPerson.size === 0) return
  await tellPeople(
    tx,
    event,
    {
      key: `place:${newId()}`,
      to: [...byPerson.keys()],
      words(locale, id) {
        const t = wordsFor(locale, "guestList")
        const own = byPerson.get(id) ?? []
        const lines = own.map(({ title, guest, isWaiting, held }) => {
          const values = { title, guest, own: String(guest === "") }
          return held
            ? t("told.waitingWith", { ...values, held })
            : t(isWaiting ? "told.waiting" : "told.placed", values)
        })
        const about = own.map(({ optionId, guest }) => `place ${optionId} ${guest}`)
        return {
          title: t(own.some(({ isWaiting }) => isWaiting) ? "told.waitingTitle" : "told.placedTitle"),
          body: "",
          lines,
          about,
          short: { kind: "notice", gist: lines.join(" ") },
        }
      },
    },
    now,
  )
}

/** Tells people who waited for the event that they have a place. */
export async function tellAdmitted({ tx, event, now }: Writing, to: readonly string[]): Promise<void> {
  if (to.length === 0 || dayOf(now, event.zone) > event.endsOn) return
  const words = (locale: Locale): ToldWords => {
    const t = wordsFor(locale, "guestList")
    const line = t("told.admitted", { title: event.title })
    return { title: t("told.placedTitle"), body: "", lines: [line], short: { kind: "notice", gist: line } }
  }
  await tellPeople(tx, event, { key: `place:${newId()}`, to, words }, now)
}

/** Confirms the no to the whole event that somebody has given on their own link, if it is among these answers and a message can reach them. */
export async function confirmDecline(
  { tx, event, now }: Writing,
  id: string,
  presenceIds: readonly string[],
): Promise<void> {
  const own = { participationId: id, ...WHOLE_EVENT, noticeId: null, waitingSince: null }
  const where = { ...own, id: { in: [...presenceIds] }, answer: "LEAVE" as const }
  if (!hasGuestList(event) || (await tx.presence.count({ where })) === 0) return
  const { open, people } = await routedPeople(tx, event.id, [id])
  if (!people.some(({ route }) => hasOpenChannel(open, route))) return
  const party = (await loadDeclinedParties(tx, [id])).get(id) ?? []
  const words = (locale: Locale): ToldWords => {
    const t = wordsFor(locale, "guestList")
    const lines = [
      t("told.declined", { title: event.title }),
      ...people.flatMap(({ name }) => declinedPartyLines(name, party, { t, locale })),
    ]
    return { title: t("told.declinedTitle"), body: "", lines, short: { kind: "notice", gist: lines.join(" ") } }
  }
  await tellPeople(tx, event, { key: `place:${newId()}`, to: [id], words }, now)
}
