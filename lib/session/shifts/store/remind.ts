import type { Job } from "@/lib/core/contracts/noun"
import { quietMinutesLeft } from "@/lib/core/events/rules/quiet"
import type { EventHead } from "@/lib/core/events/schema"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { withdrawAbout, withdrawUnsent } from "@/lib/core/notices/store/withdraw"
import type { Prisma } from "@/lib/generated/prisma/client"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { accept } from "@/lib/kernel/outcome"
import { dayOf, daysLater, midnightOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { claimDailyReminder } from "@/lib/session/tasks/store/daily-reminder"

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

async function remindIn(tx: Tx, event: EventHead, now: Date): Promise<number> {
  const { id: eventId, zone, settings } = event
  if (quietMinutesLeft(settings.limits, zone, now) > 0) return 0
  const today = midnightOf(now, zone)
  const where = { AND: [unconfirmed(now, daysLater(today, 2, zone)), { shift: { eventId }, askedAt: { lt: today } }] }
  const places = await tx.shiftHolder.findMany({ where, include: { shift: { select: { endsAt: true } } } })
  const byHolder = groupedBy(places, ({ participationId }) => participationId)
  const to = [...(await claimDailyReminder(tx, [...byHolder.keys()], zone, now))]
  if (to.length === 0) return 0
  await tx.shiftHolder.updateMany({ where: { ...where, participationId: { in: to } }, data: { remindedAt: now } })
  // It names no hours, so that it cannot be out of date when it is read.
  const words = (locale: Locale, id: string): ToldWords => {
    const t = wordsFor(locale, "shifts")
    const own = byHolder.get(id) ?? []
    const until = Math.max(...own.map(({ shift }) => toMinutes(shift.endsAt)))
    const lines = [t("mail.reminder", { count: own.length })]
    return { title: t("mail.reminderTitle"), body: "", lines, about: [reminderKey(eventId)], until: [until] }
  }
  return (await tellPeople(tx, event, { key: reminderKey(eventId) + dayOf(now, zone), to, words }, now)).mails
}

/** Reminds helpers once, from the day before, of shifts that they were told of on an earlier day and have not confirmed. Returns the number of messages. */
export async function remindOfShifts(now: Date): Promise<number> {
  const holders = { some: unconfirmed(now, daysLater(now, 2, "UTC")) }
  const where = { archivedAt: null, shifts: { some: { holders } } }
  let mails = 0
  for (const { id } of await db().event.findMany({ where, select: { id: true } })) {
    const done = await inEventAs(THE_PROGRAM, id, mayPlanTasks, async (tx, event) =>
      accept(await remindIn(tx, event, now)),
    )
    if (done.ok) mails += done.value
  }
  return mails
}

export const jobs: readonly Job[] = [{ name: "shift_reminders", everySeconds: 300, run: remindOfShifts }]
