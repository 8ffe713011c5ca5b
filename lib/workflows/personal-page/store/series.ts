import { acknowledgeVersion, type LinkedDelegate } from "@/lib/core/accounts/store/delegates"
import { placesOfLink } from "@/lib/core/directory/queries/standing-links"
import { personalLinksOf } from "@/lib/core/directory/store/standing-addresses"
import { receiptRows } from "@/lib/core/notices/queries/receipts"
import { answerNotice } from "@/lib/core/notices/store/answer"
import { markPublishedRead } from "@/lib/core/notices/store/read"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { answerFields } from "@/lib/core/presence/schema"
import { lockPresence, sayPresence } from "@/lib/core/presence/store/say"
import type { Outcome } from "@/lib/kernel/outcome"
import { db, inTransaction } from "@/lib/platform/db"
import { loadStandingLink } from "../queries/series"

/**
 * Says yes to a notice, and to every other date to come of its series that has asked the person and has no answer. An apology for a
 * date stays, and a later one replaces the yes. Only the dates that the person's standing link opens are reached.
 */
export async function acceptSeries(
  delegate: LinkedDelegate,
  recipientId: string,
  version: number | null,
  now: Date,
): Promise<Outcome<unknown>> {
  const standing = await loadStandingLink(delegate)
  const fields = answerFields.parse({ answer: "ATTEND" })
  return inTransaction(async (tx): Promise<Outcome<unknown>> => {
    // A change of the series locks it before its dates, too.
    await tx.$executeRaw`SELECT FROM "MeetingSeries" WHERE id = (SELECT "seriesId" FROM "SeriesDate" WHERE "eventId" = ${delegate.eventId}) FOR NO KEY UPDATE`
    const answered = await answerNotice(delegate, recipientId, version, fields, now)
    if (!answered.ok || !standing) return answered
    const event = {
      id: { not: delegate.eventId },
      seriesDate: { series: { dates: { some: { eventId: delegate.eventId } } } },
      meetings: { some: { cancelledAt: null, startsAt: { gt: now } } },
    }
    const places = await tx.participation.findMany({
      where: { AND: [placesOfLink(standing), { event }] },
      select: { id: true, eventId: true },
      orderBy: { event: { startsOn: "asc" } },
    })
    for (const { id: participationId, eventId } of places) {
      const [receipt] = await receiptRows(tx, eventId, null, false, [participationId])
      if (receipt?.standing !== "unanswered") continue
      const person = await lockPresence(tx, eventId, participationId)
      const answer = { about: { ...WHOLE_EVENT, noticeId: null }, fields, seenVersion: null }
      // A date that takes no more replies refuses before it writes, and is passed over.
      if (person) await sayPresence(tx, { ...delegate, eventId, participationId }, person, answer, now)
    }
    return answered
  })
}

/**
 * Acknowledges these versions, by event id, of dates in the series of the delegate's event. Only a link that belongs to a person's
 * standing link reaches other dates, and only those that the standing link opens. Any other id is passed over.
 */
export async function acknowledgeDates(
  delegate: LinkedDelegate,
  versions: ReadonlyMap<string, number>,
  now: Date,
): Promise<void> {
  if (versions.size === 0) return
  const standing = await loadStandingLink(delegate)
  if (!standing) return
  const dates = await db().event.findMany({
    where: {
      id: { in: [...versions.keys()] },
      seriesDate: { series: { dates: { some: { eventId: delegate.eventId } } } },
    },
    select: { id: true },
  })
  // The acknowledged version is stored with a personal link, which a later date may not have yet.
  const places = await personalLinksOf(
    standing,
    dates.map(({ id }) => id),
  )
  for (const { eventId, participationId } of places) {
    const reader = { ...delegate, eventId, participationId }
    const version = versions.get(eventId) ?? 0
    await acknowledgeVersion(reader, version)
    await markPublishedRead(reader, version, now)
  }
}
