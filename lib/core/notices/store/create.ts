import type { EventHead } from "@/lib/core/events/schema"
import { AWAITS_NAME } from "@/lib/core/people/queries/placeholders"
import type { AsksAbout, Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { dayAndTime } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { whoHasAnswered } from "../queries/receipts"
import { noticeRound } from "../rules/mail-key"
import { takeEarlierAlong } from "./outbox"
import type { ToldWords } from "./tell-people"
import { roundStart, tellPeople } from "./tell-people"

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
  /** The letter whose PDF the mails carry. */
  letterId?: string
  now: Date
}

/** `changes`: stored with the recipient's copy. `lines`: the same as text in a language, for the mail. */
export type NoticeCopy = {
  participationId: string
  changes: Prisma.InputJsonValue[]
  lines: (locale: Locale) => readonly string[]
  /** Title and text for this person, where those of the notice do not fit. */
  words?: NoticeDraft["words"]
  personal?: (locale: Locale) => ToldWords["personal"]
  about?: ToldWords["about"]
  audience?: ToldWords["audience"]
  afresh?: ToldWords["afresh"]
  outset?: ToldWords["outset"]
  essentials?: (locale: Locale) => ToldWords["essentials"]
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
    WHERE (SELECT "eventId" FROM "Participation" place WHERE place.id = "participationId"
      AND NOT EXISTS (SELECT FROM "Death" death WHERE death."personId" = place."personId")) = ${event.id}`
  const byPerson = new Map(copies.map((copy) => [copy.participationId, copy]))
  const answered = wantsAnswer
    ? await whoHasAnswered(tx, event.id, notice.id, asksAbout === "MEETING" ? meetingId : null)
    : () => true
  const shared = perLanguage((locale) => ({
    ...draft.words(locale),
    answerBy: answerBy && dayAndTime(answerBy, event.zone, locale),
  }))
  const waiting = wantsAnswer
    ? await tx.participation.findMany({
        where: { eventId: event.id, ...AWAITS_NAME },
        select: { id: true, person: true },
      })
    : []
  const askForNames = (locale: Locale, id: string, key: "askForNames" | "namesWanted"): string[] => {
    const { unit, post = "" } = waiting.find((place) => place.id === id)?.person ?? {}
    const count = waiting.filter(({ person }) => person.unit === unit).length
    return unit ? [wordsFor(locale, "notices")(key, { unit, count, post: post || "none" })] : []
  }
  const words = (locale: Locale, id: string): ToldWords => {
    const copy = byPerson.get(id)
    const request = askForNames(locale, id, "askForNames")
    return {
      ...shared(locale),
      ...copy?.words?.(locale),
      wantsAnswer: !answered(id),
      lines: [...(copy?.lines(locale) ?? []), ...request],
      personal: copy?.personal?.(locale),
      wanted: askForNames(locale, id, "namesWanted")[0],
      about: copy?.about,
      audience: copy?.audience,
      afresh: copy?.afresh && { ...copy.afresh, lines: [...copy.afresh.lines, ...request] },
      outset: copy?.outset,
      essentials: copy?.essentials?.(locale),
      short: { ...(copy?.short?.(locale) ?? { kind: "notice" }), ...(request[0] ? { gist: request[0] } : {}) },
    }
  }
  // The group hears only of what goes to most people.
  const toMost = 2 * recipients > (await tx.participation.count({ where: { eventId: event.id, tasksOnly: false } }))
  const key = noticeRound(notice.id)
  const urgentBy = draft.urgent ? actor.name : undefined
  const { mails } = await tellPeople(
    tx,
    event,
    {
      key,
      to: [...byPerson.keys()],
      words,
      urgentBy,
      letterId: draft.letterId,
      toGroup: toMost ? about.title : undefined,
    },
    now,
  )
  if (kind === "PUBLISHED")
    await takeEarlierAlong(tx, event.id, key, roundStart(recipients, now, draft.urgent), urgentBy)
  return { noticeId: notice.id, recipients, mails }
}
