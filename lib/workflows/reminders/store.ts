import { writeAudit } from "@/lib/core/audit/store"
import type { Job } from "@/lib/core/contracts/noun"
import type { DueReminder, ReminderSource } from "@/lib/core/contracts/reminders"
import { eventFor } from "@/lib/core/events/queries/access"
import { lockForDay } from "@/lib/core/events/store/lock"
import { sendDue } from "@/lib/core/notices/store/send-due"
import { loadWaiting } from "@/lib/core/notices/store/withdraw"
import { answersInUse } from "@/lib/core/office/queries/areas"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { db, type Tx, transaction } from "@/lib/platform/db"
import { REMINDERS } from "@/lib/workflows/nouns/answers/reminders"

/** Sends what is due in one event, or (null) outside events. */
async function remindIn(source: ReminderSource, eventId: string | null, now: Date): Promise<number> {
  const findDue = async (tx: Tx): Promise<DueReminder[]> => {
    const reading = { tx, now, waiting: await loadWaiting(tx, source.rounds ?? [], eventId, now) }
    if (!source.events) return source.due(reading)
    const access = eventId && (await eventFor(THE_PROGRAM, eventId, tx))
    return access ? source.due({ ...reading, event: access.event }) : []
  }
  if ((await findDue(db())).length === 0) return 0
  return transaction(async (tx) => {
    // Servers take turns across events, because a person's one reminder a day counts in all of them.
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('reminders'))`
    const access = eventId === null ? null : await lockForDay(tx, THE_PROGRAM, eventId, () => true)
    if (access && !access.ok) return 0
    const subject = { kind: "reminder", id: eventId ?? "", title: access?.value.event.shortTitle ?? "" }
    let mails = 0
    for (const due of await findDue(tx)) {
      mails += await sendDue(tx, due, now)
      const { toPeople = [], toPersons = [], audit = { action: "reminder.send", subject } } = due
      const readers = new Set([...toPeople.flatMap(({ to }) => to), ...toPersons.flatMap(({ personIds }) => personIds)])
      if (due.mark) await writeAudit(tx, THE_PROGRAM, { ...audit, eventId, after: { people: readers.size } })
    }
    return mails
  })
}

async function findEventIds(source: ReminderSource, now: Date): Promise<(string | null)[]> {
  if (!source.events) return [null]
  const waiting = await loadWaiting(db(), source.rounds ?? [], null, now)
  const withWaiting = { id: { in: [...new Set(waiting.map(({ eventId }) => eventId))] } }
  const where = { archivedAt: null, OR: [source.events(now), withWaiting] }
  return (await db().event.findMany({ where, select: { id: true }, orderBy: { startsOn: "asc" } })).map(({ id }) => id)
}

/**
 * Sends each due reminder once, however many servers do this. A fault in one source or event is thrown after the others have had
 * their turn. Returns the number of new messages to people of events.
 */
export async function sendReminders(sources: readonly ReminderSource[], now: Date): Promise<number> {
  const faults: unknown[] = []
  const attempt = <T>(work: Promise<T>): Promise<T | undefined> => work.catch((fault) => void faults.push(fault))
  let mails = 0
  for (const source of sources) {
    if (source.prepare) await attempt(source.prepare(now))
    for (const eventId of (await attempt(findEventIds(source, now))) ?? [])
      mails += (await attempt(remindIn(source, eventId, now))) ?? 0
  }
  if (faults.length > 0) throw faults[0]
  return mails
}

let rounds = 0

async function runRound(now: Date): Promise<number> {
  const round = rounds++
  const sources = (await answersInUse(REMINDERS)).filter(({ everyMinutes }) => round % everyMinutes === 0)
  return sendReminders(sources, now)
}

export const jobs: readonly Job[] = [{ name: "reminders", everySeconds: 60, run: runRound }]
