import type { DueReminder, EventReading, ReminderSource } from "@/lib/core/contracts/reminders"
import { closedOf } from "@/lib/core/events/queries/closed"
import type { EventHead } from "@/lib/core/events/schema"
import { reminderKey } from "@/lib/core/notices/rules/mail-key"
import type { Telling } from "@/lib/core/notices/store/send-due"
import type { ScheduledReminder } from "@/lib/generated/prisma/client"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import { dayOf } from "@/lib/kernel/zoned"
import { newId } from "@/lib/platform/new-id"
import type { PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import { withNewcomers } from "@/lib/session/itineraries/queries/newcomers"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { type Expected, isInAudience, loadExpected } from "../queries/reminded"
import { loadReminderWords, roundKindOf } from "../queries/reminder-words"
import { planInForce, reminderTimes, timeBefore } from "../rules/times"
import { reminderFields } from "../schema"

type Message = Telling & { readonly event: EventHead }

/** Changes with what a reminder says to somebody: their sessions, which of them is next, and the day from which it counts. */
const digestOf = ({ attended, next }: Expected, { event, now }: EventReading): string =>
  fingerprint(JSON.stringify([dayOf(now, event.zone), next.meetingId, attended]))

async function loadMessages(
  reading: EventReading & PublishedReading,
  reminder: ScheduledReminder,
  people: readonly Expected[],
): Promise<Message[]> {
  if (people.length === 0) return []
  const fields = reminderFields.parse(reminder)
  const words = await loadReminderWords(reading, fields, people)
  const isAsking = fields.audience === "UNANSWERED"
  // A round is told to a group chat in one text, so its people must be due at the same session.
  const rounds = groupedBy(people, ({ next }) => (isAsking ? "" : next.meetingId + next.startsAt))
  return [...rounds.values()].map((round) => {
    const key = `${roundKindOf(fields)}:${reminder.id}:${newId()}`
    const byId = new Map(round.map((person) => [person.id, person]))
    const keyOf = (participationId: string): string => {
      const person = byId.get(participationId) as Expected
      const noticeId = isAsking && person.unansweredNoticeId
      const own = noticeId ? reminderKey({ noticeId, participationId }, reminder.id) : key
      return `${own}:${digestOf(person, reading)}:${participationId}`
    }
    return { event: reading.event, key, keyOf, words, to: [...byId.keys()] }
  })
}

/** Replaces the waiting messages of a reminder whose facts have changed, and sends it to those whose time has come. */
async function findDue(reading: EventReading, reminder: ScheduledReminder): Promise<DueReminder[]> {
  const { tx, event, now } = reading
  const { id: reminderId, sentAt, finishedAt } = reminder
  const waiting = reading.waiting.filter(({ round }) => round.split(":")[1] === reminderId)
  if (finishedAt && waiting.length === 0) return []
  const isOver = dayOf(now, event.zone) > event.endsOn
  const inForce = isOver ? undefined : planInForce(event, (await latestPublished(tx, event.id))?.snapshot)
  const left = reminderTimes(reminder, event, inForce).filter((time) => !sentAt || time > sentAt)
  const isLast = isOver || left.every((time) => time <= now)
  const isDue = !finishedAt && (isOver || (inForce !== undefined && (isLast || left.some((time) => time <= now))))
  if (!isDue && waiting.length === 0) return []
  const plan = inForce && !(await closedOf(event.id, tx)).isAdjourned && (await withNewcomers(tx, event, inForce))
  const fields = reminderFields.parse(reminder)
  const audience = (plan ? await loadExpected({ ...reading, plan }) : []).filter((person) =>
    isInAudience(fields.audience, person),
  )
  const digests = new Map(audience.map((person) => [person.id, digestOf(person, reading)]))
  const outdated = waiting.filter(({ key, participationId }) => !key.includes(`:${digests.get(participationId)}:`))
  if (!isDue && outdated.length === 0) return []
  const outdatedIds = new Set(outdated.map(({ participationId }) => participationId))
  const had = new Set(
    (await tx.reminderRecipient.findMany({ where: { reminderId } })).map((row) => row.participationId),
  )
  const isTheirTime = ({ first, next }: Expected): boolean =>
    !fields.isPerPerson ||
    (first === next && timeBefore(dayOf(new Date(first.startsAt), event.zone), fields, event.zone) <= now)
  const people = audience.filter(
    (person) => (had.has(person.id) ? outdatedIds.has(person.id) : isDue) && isTheirTime(person),
  )
  const toPeople = plan ? await loadMessages({ ...reading, plan }, reminder, people) : []
  const mark = async (): Promise<void> => {
    const data = people.map(({ id }) => ({ reminderId, participationId: id, sentAt: now }))
    await tx.reminderRecipient.createMany({ data, skipDuplicates: true })
    await tx.scheduledReminder.update({
      where: { id: reminderId },
      data: { sentAt: now, finishedAt: isLast ? now : null },
    })
  }
  const audit = { action: "reminder.send", subject: { kind: "reminder", id: reminderId, title: event.shortTitle } }
  return [{ outdated, toPeople, audit, mark: isDue ? mark : undefined }]
}

export const reminders: ReminderSource = {
  everyMinutes: 1,
  rounds: ["upcoming:", "reminder:"],
  events: () => ({ reminders: { some: { finishedAt: null } } }),
  async due(reading: EventReading) {
    const found: DueReminder[] = []
    const where = { eventId: reading.event.id }
    for (const reminder of await reading.tx.scheduledReminder.findMany({ where, orderBy: { id: "asc" } }))
      found.push(...(await findDue(reading, reminder)))
    return found
  },
}
