import { eventFor } from "@/lib/core/events/queries/access"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { officeLocale } from "@/lib/kernel/office-profile"
import { dayAndTime, dayOf } from "@/lib/kernel/zoned"
import { db, transaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { LOSS_ROUND } from "../schema"

/**
 * Asks these participants to check their page, because the backup lacks what they were told or entered. It does not announce the
 * restored details: the organisers may be about to enter the lost ones again. Events that are over are left out.
 */
export async function tellOfLoss(participationIds: readonly string[], backupMadeAt: Date, now: Date): Promise<void> {
  const places = await db().participation.findMany({
    where: { id: { in: [...participationIds] }, event: { archivedAt: null }, person: { death: null } },
    select: { id: true, eventId: true },
  })
  for (const [eventId, own] of groupedBy(places, ({ eventId }) => eventId))
    await transaction(async (tx) => {
      const event = (await eventFor(THE_PROGRAM, eventId, tx))?.event
      const isOffice = eventId === OFFICE_ID
      if (!event || (!isOffice && event.endsOn < dayOf(now, event.zone))) return
      await tellPeople(
        tx,
        isOffice ? { ...event, shortTitle: wordsFor(officeLocale(), "channels")("restore.loss.topic") } : event,
        {
          key: `${LOSS_ROUND}:${eventId}:${backupMadeAt.getTime()}`,
          to: own.map(({ id }) => id),
          words: (locale) => {
            const t = wordsFor(locale, "channels")
            const time = dayAndTime(backupMadeAt, event.zone, locale)
            return { title: t("restore.loss.title"), body: t("restore.loss.body", { time }), lines: [] }
          },
        },
        now,
      )
    })
}
