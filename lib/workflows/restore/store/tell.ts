import { addMilliseconds, max } from "date-fns"
import { eventFor } from "@/lib/core/events/queries/access"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { tellOnce } from "@/lib/core/notices/store/tell-once"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import type { Prisma, RestoreHold } from "@/lib/generated/prisma/client"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayAndTime, dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { skipSequences } from "@/lib/session/invitations/store/skip-sequences"
import { LOSS_ROUND } from "../schema"

/**
 * Asks these participants to check their page, because the backup may lack what they were told or entered. It does not announce the
 * restored details: the organisers may be about to enter the lost ones again. A person gets a message for each of their events
 * that is not over, and one for all dates of series.
 */
export async function tellOfLoss(
  tx: Tx,
  who: Prisma.ParticipationWhereInput,
  { backupMadeAt, restoredAt }: Pick<RestoreHold, "backupMadeAt" | "restoredAt">,
  now: Date,
): Promise<void> {
  const current = { archivedAt: null, OR: [{ id: OFFICE_ID }, { endsOn: { gte: dayAfter(dayOf(now, "UTC"), -1) } }] }
  const places = await tx.participation.findMany({
    where: { AND: who, event: current, person: { death: null } },
    select: { id: true, eventId: true, event: { select: { seriesDate: { select: { eventId: true } } } } },
    orderBy: [{ event: { startsOn: "asc" } }, { id: "asc" }],
  })
  await skipSequences(
    tx,
    places.map(({ id }) => id),
  )
  // What was written up to the restore counts as the backup's.
  const writtenAt = max([now, addMilliseconds(restoredAt, 1)])
  const inSeries = ({ event }: (typeof places)[number]): boolean => event.seriesDate !== null
  const seriesLast = places.toSorted((a, b) => Number(inSeries(a)) - Number(inSeries(b)))
  for (const [eventId, own] of groupedBy(seriesLast, (place) => place.eventId)) {
    if (own.some(inSeries)) tellOnce(tx)
    const event = (await eventFor(THE_PROGRAM, eventId, tx))?.event
    const isOffice = eventId === OFFICE_ID
    if (!event || (!isOffice && event.endsOn < dayOf(now, event.zone))) continue
    const shortTitle = isOffice ? wordsFor(officeLocale(), "channels")("restore.loss.topic") : event.shortTitle
    const words = (locale: Locale): ToldWords => {
      const t = wordsFor(locale, "channels")
      const time = dayAndTime(backupMadeAt, event.zone, locale)
      return { title: t("restore.loss.title"), body: t("restore.loss.body", { time }), lines: [] }
    }
    const key = `${LOSS_ROUND}:${eventId}:${backupMadeAt.getTime()}`
    await tellPeople(tx, { ...event, shortTitle }, { key, to: own.map(({ id }) => id), words }, writtenAt)
  }
}
