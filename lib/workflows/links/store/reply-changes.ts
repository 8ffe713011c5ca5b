import { addMinutes, differenceInSeconds, subMinutes } from "date-fns"
import { routedPeople } from "@/lib/core/channels/queries"
import { hasOpenChannel } from "@/lib/core/channels/rules"
import { eventFor } from "@/lib/core/events/queries/access"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { withdrawUnsent } from "@/lib/core/notices/store/withdraw"
import { type DelegateActor, THE_PROGRAM } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, timeLabel, type Zone } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db, type Tx, transaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { loadReplyFacts } from "../queries/reply-facts"
import { findReplyChanges, isWorthReporting, type ReplyChange } from "../rules"
import type { ReplyFact } from "../schema"

/** After a report, further changes within this time make one more, which leaves at its end. */
const QUIET_MINUTES = 60

function wording(locale: Locale, zone: Zone) {
  const t = wordsFor(locale, "links")
  const moment = (at: Date): string => `${dayLabel(at, zone, locale)} ${timeLabel(at, zone, locale)}`
  const subject = ({ who, about, title, from, to }: ReplyFact): string => {
    const what = from && to ? `${moment(from)} – ${moment(to)}` : title || t("replyChanged.about", { about })
    return [who, what].filter(Boolean).join(" · ")
  }
  const value = (fact: ReplyFact | undefined): string =>
    t("replyChanged.value", { state: fact?.state ?? "NONE", text: fact?.text ?? "" })
  const title = t("replyChanged.title")
  return {
    changes: (changes: readonly ReplyChange[]): ToldWords => ({
      title,
      body: t("replyChanged.body"),
      lines: changes.map(({ fact, before, after }) =>
        t("replyChanged.change", { subject: subject(fact), before: value(before), after: value(after) }),
      ),
    }),
    whole: (facts: readonly ReplyFact[]): ToldWords => ({
      title,
      body: t("replyChanged.bodyAgain"),
      lines:
        facts.length > 0
          ? facts.map((fact) => t("replyChanged.line", { subject: subject(fact), value: value(fact) }))
          : [value(undefined)],
    }),
  }
}

async function report(tx: Tx, holder: DelegateActor, changes: readonly ReplyChange[], now: Date): Promise<void> {
  const { eventId, participationId: id } = holder
  const { open, people } = await routedPeople(tx, eventId, [id])
  const event = (await eventFor(THE_PROGRAM, eventId, tx))?.event
  // Nobody should have to ring an attendee about their own reply.
  if (!event || !people.some(({ route }) => hasOpenChannel(open, route))) return
  const first = `links:reply-${id}:`
  const again = `links:reply-again-${id}:`
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext(${first}))`
  const recent = await tx.outboxMessage.findFirst({
    where: { dedupeKey: { startsWith: first }, createdAt: { gt: subMinutes(now, QUIET_MINUTES) } },
    select: { createdAt: true },
  })
  if (!recent) {
    const words = (locale: Locale): ToldWords => wording(locale, event.zone).changes(changes)
    if (isWorthReporting(changes)) await tellPeople(tx, event, { key: first + newId(), to: [id], words }, now)
    return
  }
  await withdrawUnsent(tx, again, [id])
  const facts = await loadReplyFacts(id, tx)
  const words = (locale: Locale): ToldWords => wording(locale, event.zone).whole(facts)
  const waitSeconds = differenceInSeconds(addMinutes(recent.createdAt, QUIET_MINUTES), now)
  await tellPeople(tx, event, { key: again + newId(), to: [id], words, waitSeconds }, now)
}

/** A guest list confirms a no by a message of its own (`confirmDecline`), which says how to take it back. */
async function isNoConfirmed(holder: DelegateActor, changes: readonly ReplyChange[], since: Date): Promise<boolean> {
  if (!changes.some(({ after }) => after?.state === "LEAVE")) return false
  const payload = { path: ["pageOf"], equals: holder.participationId }
  const where = { createdAt: { gte: since }, payload, dedupeKey: { startsWith: "place:" } }
  return (await db().outboxMessage.count({ where })) > 0
}

/** Runs `work` for somebody who has a link and has not proved who they are. If it changes the holder's reply, the holder is told. */
export async function reportingReplyChanges<T>(holder: DelegateActor, work: () => Promise<T>): Promise<T> {
  const begunAt = clock.now()
  const before = await loadReplyFacts(holder.participationId)
  const result = await work()
  const changes = findReplyChanges(before, await loadReplyFacts(holder.participationId))
  if (changes.length > 0 && !(await isNoConfirmed(holder, changes, begunAt)))
    await transaction((tx) => report(tx, holder, changes, clock.now()))
  return result
}
