import { writeAudit } from "@/lib/core/audit/store"
import { routedPeople } from "@/lib/core/channels/queries"
import type { Writing } from "@/lib/core/contracts/change"
import { lockForDay } from "@/lib/core/events/store/lock"
import { loadReplyDeadline } from "@/lib/core/notices/queries/deadline"
import { noticeRound } from "@/lib/core/notices/rules/mail-key"
import type { HeardRow } from "@/lib/core/notices/schema/heard"
import { INVITATION, PLAN_PART } from "@/lib/core/notices/schema/heard"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { redirectMail } from "@/lib/core/notices/store/retry-mail"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { NEW_ADDRESS } from "@/lib/core/people/store/addresses"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { db, transaction } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { inviteByMail } from "@/lib/session/invitations/store/send"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import { loadNews } from "../queries/news"
import { messageOf } from "../rules/news"
import { heardOfChanges } from "../rules/plan-facts"
import type { News } from "../schema/news"

type Copy = { id: string; noticeId: string; hasAnswered: boolean }

/** The latest notice of each of these people, unless a first notice is on its way to their new address or has gone there. */
const loadCopiesToResend = (tx: Tx, ids: readonly string[]): Promise<Copy[]> => tx.$queryRaw`
  SELECT place.id, max(n.id) AS "noticeId",
    EXISTS (SELECT FROM "Presence" WHERE "participationId" = place.id AND "endedAt" IS NULL) AS "hasAnswered"
  FROM "Participation" place JOIN "Person" person ON person.id = place."personId"
    JOIN "NoticeRecipient" r ON r."participationId" = place.id JOIN "Notice" n ON n.id = r."noticeId" AND n.kind = 'PUBLISHED'
  WHERE place.id = ANY(${ids}) AND NOT EXISTS (
    SELECT FROM "HeardFact" fact JOIN "OutboxMessage" m ON m.round = fact.round AND payload->>'pageOf' = fact."participationId"
    WHERE fact."participationId" = place.id AND part = ${PLAN_PART} AND key = ${INVITATION} AND coalesce(value, '0') IN ('0', 'null')
      AND channel = 'mail' AND payload->>'to' = person.email AND "failedAt" IS NULL AND ("sentAt" IS NULL OR "sentAt" >= (
        SELECT max("createdAt") FROM "HeardFact" WHERE "participationId" = place.id AND part = ${NEW_ADDRESS})))
  GROUP BY place.id`

/** Sends a first notice with the present details to those of these people who take mail and have a meeting ahead. */
async function resendProgramme(writing: Writing, ids: readonly string[]): Promise<void> {
  const { tx, actor, event, now } = writing
  const plan = (await latestPublished(tx, event.id))?.snapshot
  if (!plan) return
  const schedules = itinerariesOf(plan, new Set(ids))
  const { open, people } = await routedPeople(tx, event.id, ids)
  const readerIds = people
    .filter(({ route }) => route[0] === "mail")
    .map(({ id }) => id)
    .filter((id) =>
      schedules.get(id)?.some(({ cancelled, away, endsAt }) => !cancelled && !away && new Date(endsAt) > now),
    )
  if (readerIds.length === 0) return
  await redirectMail(tx, readerIds, now)
  const copies = open.has("mail") ? await loadCopiesToResend(tx, readerIds) : []
  const heard = heardOfChanges([{ code: "person_added" }], event, plan, 1)
  const rows = heard.map((value): HeardRow => ({ ...value, round: "", copiedFor: [] }))
  const news = await loadNews(writing, new Map(copies.map(({ id }) => [id, rows])))
  const copyOf = new Map(copies.map((copy) => [copy.id, copy]))
  const to = [...news.keys()]
  const roundId = newId()
  const deadline = await loadReplyDeadline(tx, event.id, now)
  const keyOf = (id: string): string => `${noticeRound((copyOf.get(id) as Copy).noticeId)}:${id}:${roundId}`
  const words = (locale: Locale, id: string): ToldWords => ({
    ...messageOf((news.get(id) as News)(locale)),
    wantsAnswer: !copyOf.get(id)?.hasAnswered,
    answerBy: deadline && dayAndTime(deadline, event.zone, locale),
  })
  const { mails } = await tellPeople(
    tx,
    event,
    { key: noticeRound(roundId), keyOf, to, words, heard: () => heard },
    now,
  )
  // The calendar at the new address has none of the entries.
  await tx.invitation.updateMany({ where: { participationId: { in: to } }, data: { wording: "" } })
  await inviteByMail(
    tx,
    event,
    [...schedules].filter(([id]) => news.has(id)),
    now,
  )
  const subject = { kind: "event", id: event.id, title: event.title }
  await writeAudit(tx, actor, { eventId: event.id, action: "mail.send", subject, after: { mails } })
}

/** Brings the current programme to the email addresses that were changed or added after publication. */
export async function mailNewAddresses(now: Date): Promise<void> {
  const events = await db().$queryRaw<{ eventId: string; ids: string[] }[]>`
    SELECT "eventId", array_agg(DISTINCT place.id) AS ids
    FROM "HeardFact" JOIN "Participation" place ON place.id = "participationId" WHERE part = ${NEW_ADDRESS} GROUP BY 1`
  for (const { eventId, ids } of events)
    await transaction(async (tx) => {
      const access = await lockForDay(tx, THE_PROGRAM, eventId, () => true)
      const notes = await tx.heardFact.findMany({ where: { part: NEW_ADDRESS, participationId: { in: ids } } })
      const waitingIds = notes.map(({ participationId }) => participationId)
      if (access.ok) await resendProgramme({ tx, actor: THE_PROGRAM, event: access.value.event, now }, waitingIds)
      await tx.heardFact.deleteMany({ where: { id: { in: notes.map(({ id }) => id) } } })
    })
}
