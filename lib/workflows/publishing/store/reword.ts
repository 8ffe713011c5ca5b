import { openChannels, routedPeople } from "@/lib/core/channels/queries"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { handMessages, IS_DERIVED, stillWaits } from "@/lib/core/notices/queries/by-hand"
import { loadHeard } from "@/lib/core/notices/queries/heard"
import { loadMailWriter } from "@/lib/core/notices/queries/mail-writer"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import {
  type Backlog,
  type DerivedMail,
  findReadersToReword,
  keepAsWorded,
  loadDerivedMails,
  lockUnchanged,
  type Readers,
  type Reworded,
  saveReworded,
  settleVanished,
} from "@/lib/core/notices/store/derived-mail"
import { markCopied } from "@/lib/core/notices/store/heard"
import { Prisma } from "@/lib/generated/prisma/client"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, type Tx, transaction } from "@/lib/platform/db"
import { giveWay } from "@/lib/platform/give-way"
import { detachEntries, settleEntries } from "@/lib/session/invitations/store/waiting-entries"
import { loadNews } from "../queries/news"
import { messageOf } from "../rules/news"
import type { NewsWords } from "../schema/news"

/** So many people are worded together. */
const BATCH = 100

type Context = { readonly tx: Tx; readonly event: EventHead; readonly now: Date }

/** The backlogs of the readers of these mails, by participation id. A mail in doubt that joins others is marked as possibly heard. */
async function gatherBacklogs(
  { tx, now }: Context,
  subject: string,
  all: readonly DerivedMail[],
): Promise<Map<string, Backlog>> {
  const mailsOf = groupedBy(all, ({ participationId }) => participationId)
  const doubtful = [...mailsOf.values()]
    .filter((own) => own.length > 1)
    .flatMap((own) => own.filter(({ isInDoubt }) => isInDoubt))
  if (doubtful.length > 0) await markCopied(tx, await loadHeard(tx, doubtful), "unsure")
  const which = Prisma.sql`m."participationId" = ANY(${[...mailsOf.keys()]}) AND ${IS_DERIVED} AND ${stillWaits(now)}`
  const listed = (await handMessages(tx, which, now)).filter((message) => message.subject === subject)
  const listedFor = groupedBy(listed, ({ participationId }) => participationId)
  const heard = await loadHeard(tx, [...all, ...listed])
  return new Map(
    Array.from(mailsOf, ([id, mails]) => [
      id,
      { participationId: id, mails, byHand: listedFor.get(id) ?? [], heard: heard.get(id) ?? [] },
    ]),
  )
}

/** It asks for an answer if any of the backlog did, unless the meeting is now off for its reader. */
function wordBacklog({ mails, byHand }: Backlog, { kind }: DerivedMail, news: NewsWords): ToldWords {
  const deadlines = [...byHand.map(({ words }) => words), ...mails.map(({ payload }) => payload.derived)].flatMap(
    ({ answerBy }) => answerBy ?? [],
  )
  const message = messageOf(news)
  return {
    ...message,
    // The short text for a change speaks of the schedule.
    short: news.opening || kind === "notice" ? message.short : undefined,
    wantsAnswer: deadlines.length > 0 && news.opening?.wantsAnswer !== false,
    answerBy: deadlines.findLast(Boolean) ?? null,
  }
}

/** What is to become of some people's mails. Those of the others stay as they are, because they have died or left the list. */
type Wording = { readonly reworded: Reworded[]; readonly vanished: Backlog[] }

async function wordSubject(context: Context, subject: string, mails: readonly DerivedMail[]): Promise<Wording> {
  const { tx, event, now } = context
  const backlogs = await gatherBacklogs(context, subject, mails)
  const news = await loadNews(context, new Map(Array.from(backlogs, ([id, { heard }]) => [id, heard])))
  const topic = subject === "plan" ? undefined : mails.at(-1)?.payload.derived.topic
  const writeMail = await loadMailWriter(tx, { ...event, shortTitle: topic ?? event.shortTitle }, now)
  const wording: Wording = { reworded: [], vanished: [] }
  for (const person of (await routedPeople(tx, event.id, [...backlogs.keys()])).people) {
    const backlog = backlogs.get(person.id) as Backlog
    const survivor = backlog.mails.findLast(({ kind }) => kind === "notice") ?? backlog.mails.at(-1)
    const own = news.get(person.id)
    if (own && survivor) {
      const { to: email, phone = "" } = survivor.payload
      const recipient = { ...person, email, phone, route: survivor.route }
      const payload = writeMail(recipient, survivor.kind, (locale) => wordBacklog(backlog, survivor, own(locale)))
      wording.reworded.push({ ...backlog, survivor, payload })
    } else wording.vanished.push(backlog)
    await giveWay()
  }
  return wording
}

/** Saves new words in a transaction that has locked the event. Whoever has had a message sent or added meanwhile is left for the next round. */
type Save = (tx: Tx) => Promise<void>

/** Words one true message, or none, for each subject of what waits for these readers. It needs no lock. */
async function wordReaders(context: Context, readers: Readers): Promise<Save> {
  const { event, now } = context
  const all = await loadDerivedMails(context.tx, readers, now)
  const wordings: Wording[] = []
  for (const [subject, some] of groupedBy(all, (mail) => mail.subject))
    wordings.push(await wordSubject(context, subject, some))
  return async (tx) => {
    const unchanged = await lockUnchanged(tx, readers, all, now)
    const isUnchanged = ({ participationId }: Pick<Backlog, "participationId">): boolean =>
      unchanged.has(participationId)
    const reworded = wordings.flatMap((wording) => wording.reworded).filter(isUnchanged)
    const vanished = wordings.flatMap((wording) => wording.vanished).filter(isUnchanged)
    const idsOf = (mails: readonly DerivedMail[]): string[] => mails.map(({ id }) => id)
    const ids = idsOf(all.filter(isUnchanged))
    const survivorIds = new Set(reworded.map(({ survivor }) => survivor.id))
    const wordedIds = new Set(idsOf([...reworded, ...vanished].flatMap(({ mails }) => mails)))
    const goneIds = [...wordedIds].filter((id) => !survivorIds.has(id))
    await detachEntries(tx, ids, goneIds)
    await tx.$executeRaw`DELETE FROM "OutboxMessage" WHERE id = ANY(${goneIds})`
    await saveReworded(tx, reworded)
    await settleVanished(tx, vanished, now)
    await keepAsWorded(
      tx,
      ids.filter((id) => !wordedIds.has(id)),
      now,
    )
    await settleEntries(tx, event, now)
  }
}

/** Words what waits for these people as the worker will, in a transaction that has locked their event. */
export async function rewordNow(context: Context, ids: readonly string[]): Promise<void> {
  const channels = [...(await openChannels(context.tx)).keys()]
  const save = await wordReaders(context, { eventId: context.event.id, ids, channels })
  await save(context.tx)
}

async function rewordEvent({ eventId, ids, channels }: Readers, now: Date): Promise<void> {
  const access = await eventFor(THE_PROGRAM, eventId)
  for (let at = 0; access && at < ids.length; at += BATCH) {
    const readers = { eventId, channels, ids: ids.slice(at, at + BATCH) }
    const save = await wordReaders({ tx: db(), event: access.event, now }, readers)
    await transaction(async (tx) => {
      await tx.$queryRaw`SELECT 1 FROM "Event" WHERE id = ${eventId} FOR NO KEY UPDATE`
      await save(tx)
    })
  }
}

/**
 * Words the derived messages of each person who is about to get one, and returns the number of those people. A fault in one event is
 * thrown after the others have had their turn.
 */
export async function rewordOutbox(now: Date): Promise<number> {
  const channels = [...(await openChannels()).keys()]
  const readers = channels.length > 0 ? await findReadersToReword(channels, now) : []
  const faults: unknown[] = []
  for (const [eventId, own] of groupedBy(readers, (reader) => reader.eventId)) {
    const ids = own.map(({ participationId }) => participationId)
    await rewordEvent({ eventId, ids, channels }, now).catch((fault) => faults.push(fault))
  }
  if (faults.length > 0) throw faults[0]
  return readers.length
}
