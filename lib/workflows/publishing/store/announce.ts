import type { Told, Writing } from "@/lib/core/contracts/change"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { handMessages, IS_DERIVED, stillWaits } from "@/lib/core/notices/queries/by-hand"
import { loadReplyDeadline } from "@/lib/core/notices/queries/deadline"
import { loadHeard } from "@/lib/core/notices/queries/heard"
import { loadMakerIds } from "@/lib/core/notices/queries/makers"
import { copyOfKey } from "@/lib/core/notices/rules/mail-key"
import { publishedWords } from "@/lib/core/notices/rules/published"
import type { HeardRow } from "@/lib/core/notices/schema/heard"
import { createNotice, type NoticeDraft } from "@/lib/core/notices/store/create"
import { dropNeedlessCopies } from "@/lib/core/notices/store/needless-copies"
import { Prisma } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import type { Change } from "@/lib/session/itineraries/schema"
import { loadComingStart } from "../queries/event-start"
import { loadNews } from "../queries/news"
import { noticeSenderOf } from "../queries/notice-sender"
import { noticeWording } from "../queries/wording"
import type { VersionStep } from "../rules/addressees"
import { firstBody } from "../rules/first-mail"
import { withOpening } from "../rules/invitation"
import { meetingNoticeWords, NOTICE_OCCASIONS, occasionsOf } from "../rules/meeting-notice"
import { heardOfLines, messageOf } from "../rules/news"
import { heardOfChanges } from "../rules/plan-facts"
import { followNewDeadline } from "./follow-deadline"

/** A version that is being published. `lines`: what it tells beyond schedules. `madeBy`: the accounts that know of it already. */
type Publishing = VersionStep & {
  readonly versionId: string
  readonly number: number
  readonly answerBy: Date | null
  readonly urgent: boolean
  readonly addressees: ReadonlyMap<string, readonly Change[]>
  readonly lines: readonly Told[]
  readonly madeBy: readonly string[]
}

/** What the version changes for each person who has heard of the one before. */
async function loadVersionNews(writing: Writing, publishing: Publishing): Promise<NonNullable<NoticeDraft["news"]>> {
  const { addressees, after, number } = publishing
  const lines = groupedBy(publishing.lines, ({ id }) => id)
  const heard = new Map(
    Array.from(addressees, ([id, changes]): [string, HeardRow[]] => {
      const values = [
        ...heardOfLines(lines.get(id) ?? [], newId),
        ...heardOfChanges(changes, writing.event, after, number),
      ]
      return [id, values.map((value) => ({ ...value, round: "", copiedFor: [] }))]
    }),
  )
  const news = await loadNews(writing, heard, publishing)
  return new Map(
    Array.from(news, ([id, own]) => [
      id,
      { heard: heard.get(id) ?? [], words: (locale: Locale) => messageOf(own(locale)) },
    ]),
  )
}

type RecordedNotice = Pick<NoticeDraft, "words" | "wantsAnswer" | "urgent"> & { ids: string[] }

/** The notices in the record: one for a session, and for a small meeting one for each occasion. */
async function noticesOf({ tx, event, now }: Writing, publishing: Publishing): Promise<RecordedNotice[]> {
  const { number, addressees, urgent, before, after } = publishing
  if (!isSmallMeeting(event)) {
    const start = await loadComingStart({ tx, event, plan: after, now })
    const words: NoticeDraft["words"] = (locale) => ({
      ...publishedWords(number, assemblyOf(event), wordsFor(locale, "notices")),
      ...(number === 1 && {
        body: withOpening(event, firstBody(after, start, locale, wordsFor(locale, "notices"))),
      }),
    })
    return [{ ids: [...addressees.keys()], words, wantsAnswer: true, urgent }]
  }
  const occasions = occasionsOf(before, after, publishing.changes)
  const sender = await noticeSenderOf(tx, event)
  return NOTICE_OCCASIONS.map((occasion): RecordedNotice => {
    const ids = [...addressees.keys()].filter((id) => occasions.get(id) === occasion)
    // Whoever stays away has nothing to do, unless the meeting moves.
    const isMoved = ids.some((id) => addressees.get(id)?.some(({ code }) => code === "time_changed"))
    return {
      ids,
      words: (locale) => meetingNoticeWords(occasion, publishing, sender, noticeWording(locale)),
      wantsAnswer: occasion === "invited" || occasion === "changed",
      urgent: urgent && (occasion !== "away" || isMoved),
    }
  }).filter(({ ids }) => ids.length > 0)
}

/** Deletes the waiting messages of those for whom the version has restored all that they heard. */
async function dropCancelledOut(writing: Writing, ids: readonly string[]): Promise<void> {
  const { tx, now } = writing
  const several = await tx.$queryRaw<{ id: string }[]>`
    SELECT "participationId" AS id FROM "HandMessage"
    WHERE "participationId" = ANY(${ids}) AND "toldAt" IS NULL GROUP BY 1 HAVING count(*) > 1`
  if (several.length === 0) return
  // The version's message to staff is written later, and needs the earlier one to cancel out.
  const waiting = await handMessages(
    tx,
    Prisma.sql`m."participationId" = ANY(${several.map(({ id }) => id)}) AND m.kind <> 'staff' AND ${IS_DERIVED} AND ${stillWaits(now)}`,
    now,
  )
  if (waiting.length === 0) return
  const news = await loadNews(writing, await loadHeard(tx, waiting))
  const keys = waiting.filter(({ participationId }) => !news.has(participationId)).map(({ key }) => key)
  await tx.$executeRaw`DELETE FROM "HandMessage" WHERE key = ANY(${keys})`
  await dropNeedlessCopies(
    tx,
    keys.flatMap((key) => copyOfKey(key) ?? []),
  )
}

/** Records a version's notices, and gives one copy and one message to each person for whom it has news. Returns the number of those in the outbox. */
export async function announceVersion(writing: Writing, publishing: Publishing): Promise<number> {
  const { tx, actor, event, now } = writing
  const { versionId, addressees, madeBy } = publishing
  if (isSmallMeeting(event)) await followNewDeadline(writing, publishing)
  const keepsDeadline = publishing.before !== null && !isSmallMeeting(event)
  const answerBy = publishing.answerBy ?? (keepsDeadline ? await loadReplyDeadline(tx, event.id, now) : null)
  const news = await loadVersionNews(writing, publishing)
  const draft = {
    kind: "PUBLISHED",
    meetingId: null,
    asksAbout: "EVENT",
    event,
    versionId,
    answerBy,
    now,
    news,
    madeBy,
  } as const
  const makerIds = await loadMakerIds(tx, event.id, [...addressees.keys()], madeBy)
  const isMaker = { id: { in: [...makerIds] } }
  const invitedMakers =
    makerIds.size === 0
      ? []
      : await tx.participation.findMany({
          where: { ...isMaker, receipts: { some: { notice: { kind: "PUBLISHED", wantsAnswer: true } } } },
          select: { id: true },
        })
  const needsCopy = (id: string): boolean => news.has(id) && !invitedMakers.some((maker) => maker.id === id)
  let mails = 0
  for (const { ids, ...notice } of await noticesOf(writing, publishing)) {
    const copies = ids.filter(needsCopy).map((participationId) => ({
      participationId,
      changes: [...(addressees.get(participationId) ?? [])],
    }))
    if (copies.length > 0) mails += (await createNotice(tx, actor, { ...draft, ...notice }, copies)).mails
  }
  // Somebody who has added themselves needs a copy to answer, and knows what it says.
  if (makerIds.size > 0)
    await tx.noticeRecipient.updateMany({
      where: { notice: { versionId }, participation: isMaker },
      data: { readAt: now },
    })
  if (publishing.before) await dropCancelledOut(writing, [...news.keys()])
  return mails
}
