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
  findEventsToReword,
  type Reworded,
  saveReworded,
  settleVanished,
  takeToReword,
} from "@/lib/core/notices/store/derived-mail"
import { markCopied } from "@/lib/core/notices/store/heard"
import { Prisma } from "@/lib/generated/prisma/client"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Tx, transaction } from "@/lib/platform/db"
import { detachEntries, settleEntries } from "@/lib/session/invitations/store/waiting-entries"
import { loadNews } from "../queries/news"
import { messageOf } from "../rules/news"
import type { NewsWords } from "../schema/news"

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

/** Mails to people who have died or left the list stay as they are. */
async function rewordSubject(context: Context, subject: string, mails: readonly DerivedMail[]): Promise<void> {
  const { tx, event, now } = context
  const backlogs = await gatherBacklogs(context, subject, mails)
  const news = await loadNews(context, new Map(Array.from(backlogs, ([id, { heard }]) => [id, heard])))
  const topic = subject === "plan" ? undefined : mails.at(-1)?.payload.derived.topic
  const writeMail = await loadMailWriter(tx, { ...event, shortTitle: topic ?? event.shortTitle }, now)
  const reworded: Reworded[] = []
  const vanished: Backlog[] = []
  for (const person of (await routedPeople(tx, event.id, [...backlogs.keys()])).people) {
    const backlog = backlogs.get(person.id) as Backlog
    const survivor = backlog.mails.findLast(({ kind }) => kind === "notice") ?? backlog.mails.at(-1)
    const own = news.get(person.id)
    if (own && survivor) {
      const { to: email, phone = "" } = survivor.payload
      const recipient = { ...person, email, phone, route: survivor.route }
      const payload = writeMail(recipient, survivor.kind, (locale) => wordBacklog(backlog, survivor, own(locale)))
      reworded.push({ ...backlog, survivor, payload })
    } else vanished.push(backlog)
  }
  const goneIds = [
    ...vanished.flatMap((backlog) => backlog.mails),
    ...reworded.flatMap((backlog) => backlog.mails.filter((mail) => mail !== backlog.survivor)),
  ].map(({ id }) => id)
  await detachEntries(
    tx,
    mails.map(({ id }) => id),
    goneIds,
  )
  await tx.$executeRaw`DELETE FROM "OutboxMessage" WHERE id = ANY(${goneIds})`
  await saveReworded(tx, reworded)
  await settleVanished(tx, vanished, now)
}

async function rewordEvent(tx: Tx, eventId: string, channels: readonly string[], now: Date): Promise<void> {
  // Waits for a writer of the event, and for another server that does the same.
  await tx.$queryRaw`SELECT 1 FROM "Event" WHERE id = ${eventId} FOR NO KEY UPDATE`
  const mails = await takeToReword(tx, eventId, channels, now)
  const access = mails.length > 0 && (await eventFor(THE_PROGRAM, eventId, tx))
  if (!access) return
  for (const [subject, some] of groupedBy(mails, (mail) => mail.subject))
    await rewordSubject({ tx, event: access.event, now }, subject, some)
  await settleEntries(tx, access.event, now)
}

/**
 * Makes one true message, or none, of the derived messages that wait for each person who is about to get one. A fault in one event
 * is thrown after the others have had their turn.
 */
export async function rewordOutbox(now: Date): Promise<void> {
  const channels = [...(await openChannels()).keys()]
  if (channels.length === 0) return
  const faults: unknown[] = []
  for (const eventId of await findEventsToReword(channels, now))
    await transaction((tx) => rewordEvent(tx, eventId, channels, now)).catch((fault) => faults.push(fault))
  if (faults.length > 0) throw faults[0]
}
