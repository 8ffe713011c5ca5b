import type { EventHead } from "@/lib/core/events/schema"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import type { AsksAbout, Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { dayAndTime } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { perLanguage } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { loadNameRequests } from "../queries/name-requests"
import { whoHasAnswered } from "../queries/receipts"
import { noticeRound } from "../rules/mail-key"
import type { HeardValue } from "../schema/heard"
import type { ToldWords } from "../schema/words"
import { tellPeople } from "./tell-people"

export type NoticeDraft = {
  event: EventHead
  urgent?: boolean
  kind: "PUBLISHED" | "EXPLICIT"
  versionId: string | null
  meetingId: string | null
  asksAbout: AsksAbout
  /** Title and text for readers of a language; the first language is what the office keeps. */
  words: (locale: Locale) => { title: string; body: string }
  wantsAnswer: boolean
  answerBy: Date | null
  /** For a published version: each reader's news, with what they had heard. */
  news?: ReadonlyMap<string, { heard: readonly HeardValue[]; words: (locale: Locale) => ToldWords }>
  /** The accounts that made the change, whose own people get no message. */
  madeBy?: readonly string[]
  /** The letter whose PDF the mails carry. */
  letterId?: string
  now: Date
}

/** `changes`: stored with the recipient's copy. `lines`: the same as text in a language, for the mail. */
export type NoticeCopy = {
  participationId: string
  changes: Prisma.InputJsonValue[]
  lines?: (locale: Locale) => readonly string[]
  fullText?: ToldWords["fullText"]
  short?: (locale: Locale) => ToldWords["short"]
}

export type SentNotice = { noticeId: string; recipients: number; mails: number }

/**
 * Creates a notice with one copy per person (people who have left the event or died are skipped) and adds messages for those whom
 * a channel reaches to the outbox, each in the recipient's language, in the caller's transaction. Somebody who has answered for the same event or
 * meeting before is told, and not asked again.
 */
export async function createNotice(
  tx: Tx,
  actor: Actor,
  draft: NoticeDraft,
  copies: readonly NoticeCopy[],
): Promise<SentNotice> {
  const { event, now, kind, versionId, meetingId, asksAbout, wantsAnswer, answerBy } = draft
  const about = { kind, versionId, meetingId, asksAbout, ...draft.words(officeLocale()), wantsAnswer, answerBy }
  const author = { authorId: actorId(actor), authorName: actor.name, createdAt: now }
  const notice = await tx.notice.create({ data: { eventId: event.id, ...about, ...author }, select: { id: true } })
  const rows = copies.map(({ participationId, changes }) => ({ id: newId(), participationId, changes }))
  const recipients = await tx.$executeRaw`
    INSERT INTO "NoticeRecipient" (id, "noticeId", "participationId", changes) SELECT id, ${notice.id}, "participationId", changes
    FROM json_populate_recordset(NULL::"NoticeRecipient", ${JSON.stringify(rows)}::json)
    WHERE (SELECT "eventId" FROM "Participation" place WHERE place.id = "participationId" AND place."listedUntil" IS NULL
      AND (place."guestOfId" IS NULL OR EXISTS (SELECT FROM "Person" WHERE id = place."personId" AND (email <> '' OR phone <> '')))
      AND NOT EXISTS (SELECT FROM "Death" death WHERE death."personId" = place."personId")) = ${event.id}`
  const byPerson = new Map(copies.map((copy) => [copy.participationId, copy]))
  const answered = wantsAnswer
    ? await whoHasAnswered(tx, event.id, notice.id, asksAbout === "MEETING" ? meetingId : null)
    : () => true
  const shared = perLanguage((locale) => ({
    ...draft.words(locale),
    answerBy: answerBy && dayAndTime(answerBy, event.zone, locale),
  }))
  const { news } = draft
  const nameRequests = wantsAnswer && !news ? await loadNameRequests(tx, event.id) : undefined
  const words = (locale: Locale, id: string): ToldWords => {
    const copy = byPerson.get(id)
    const { request, wanted } = nameRequests?.(id, locale) ?? {}
    return {
      ...shared(locale),
      wantsAnswer: !answered(id),
      lines: [...(copy?.lines?.(locale) ?? []), ...(request ? [request] : [])],
      wanted,
      fullText: copy?.fullText,
      short: { ...(copy?.short?.(locale) ?? { kind: "notice" }), ...(request ? { gist: request } : {}) },
      ...news?.get(id)?.words(locale),
    }
  }
  // The group hears only of what goes to most people.
  const toMost = 2 * recipients > (await tx.participation.count({ where: { eventId: event.id, ...ON_LIST } }))
  const key = noticeRound(notice.id)
  const urgentBy = draft.urgent ? actor.name : undefined
  const { mails } = await tellPeople(
    tx,
    event,
    {
      key,
      to: [...byPerson.keys()],
      heard: news && ((id) => news.get(id)?.heard ?? []),
      head: news && ((locale, id) => ({ ...shared(locale), wantsAnswer: !answered(id) })),
      madeBy: draft.madeBy,
      words,
      urgentBy,
      letterId: draft.letterId,
      toGroup: toMost ? about.title : undefined,
    },
    now,
  )
  return { noticeId: notice.id, recipients, mails }
}
