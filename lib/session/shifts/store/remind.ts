import type { DueReminder, EventReading, ReminderSource } from "@/lib/core/contracts/reminders"
import { quietMinutesLeft } from "@/lib/core/events/rules/quiet"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { withdrawAbout, withdrawUnsent } from "@/lib/core/notices/store/withdraw"
import type { Prisma } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayOf, daysLater, midnightOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { loadUnreminded, markReminded } from "@/lib/session/tasks/store/daily-reminder"

const reminderKey = (eventId: string): string => `shifts:remind:${eventId}:`

/** Withdraws the reminders that have not reached these people yet, because they have confirmed or their shifts have changed. */
export async function withdrawReminders(tx: Tx, eventId: string, participationIds: readonly string[]): Promise<void> {
  const people = await tx.participation.findMany({
    where: { id: { in: [...participationIds] } },
    select: { personId: true },
  })
  await withdrawAbout(
    tx,
    people.map(({ personId }) => ({ about: reminderKey(eventId), personId })),
  )
  await withdrawUnsent(tx, reminderKey(eventId), participationIds)
}

/** Holders who have not confirmed a shift that begins before `until`, and have not been reminded of it. */
const unconfirmed = (now: Date, until: Date): Prisma.ShiftHolderWhereInput => ({
  confirmedAt: null,
  remindedAt: null,
  shift: { cancelled: false, startsAt: { gt: now, lt: until }, event: { rota: { sentAt: { not: null } } } },
})

/** Helpers are reminded once, from the day before, of shifts that they were told of on an earlier day and have not confirmed. */
async function due({ tx, event, now }: EventReading): Promise<DueReminder[]> {
  const { id: eventId, zone, settings } = event
  if (quietMinutesLeft(settings.limits, zone, now) > 0) return []
  const today = midnightOf(now, zone)
  const where = { AND: [unconfirmed(now, daysLater(today, 2, zone)), { shift: { eventId }, askedAt: { lt: today } }] }
  const places = await tx.shiftHolder.findMany({ where, include: { shift: { select: { endsAt: true } } } })
  const byHolder = groupedBy(places, ({ participationId }) => participationId)
  const to = [...(await loadUnreminded(tx, [...byHolder.keys()], zone, now))]
  if (to.length === 0) return []
  const mark = async (): Promise<void> => {
    await tx.shiftHolder.updateMany({ where: { ...where, participationId: { in: to } }, data: { remindedAt: now } })
    await markReminded(tx, to, now)
  }
  // It names no hours, so that it cannot be out of date when it is read.
  const words = (locale: Locale, id: string): ToldWords => {
    const t = wordsFor(locale, "shifts")
    const own = byHolder.get(id) ?? []
    const until = Math.max(...own.map(({ shift }) => toMinutes(shift.endsAt)))
    const lines = [t("mail.reminder", { count: own.length })]
    return { title: t("mail.reminderTitle"), body: "", lines, about: [reminderKey(eventId)], until: [until] }
  }
  return [{ toPeople: [{ event, key: reminderKey(eventId) + dayOf(now, zone), to, words }], mark }]
}

export const reminders: ReminderSource = {
  everyMinutes: 5,
  events: (now: Date) => ({ shifts: { some: { holders: { some: unconfirmed(now, daysLater(now, 2, "UTC")) } } } }),
  due,
}
