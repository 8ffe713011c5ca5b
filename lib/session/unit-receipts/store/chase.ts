import type { DueReminder, EventReading, ReminderSource } from "@/lib/core/contracts/reminders"
import { closedOf, isCalledOff } from "@/lib/core/events/queries/closed"
import type { EventHead } from "@/lib/core/events/schema"
import { awaitingHeads } from "@/lib/core/leave/queries/marks"
import { loadOwing } from "@/lib/core/notices/queries/owing"
import type { ReceiptRow } from "@/lib/core/notices/queries/receipts"
import { receiptLines, receiptRows } from "@/lib/core/notices/queries/receipts"
import { copyOfKey } from "@/lib/core/notices/rules/mail-key"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { asksNoLonger, loadReplyReminder } from "@/lib/core/notices/store/remind"
import type { Telling } from "@/lib/core/notices/store/send-due"
import type { Notice } from "@/lib/generated/prisma/client"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { SILENT, unitAgentsOf, unitMembersOf } from "../queries/units"

const HOUR = 3_600_000

const TO_LIAISONS = "unit:silent:"

/** Those who owe a reply to a notice, without the people who have said something about a part of the event since. */
async function loadSilent({ tx, event }: EventReading, noticeId: string): Promise<ReceiptRow[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT r.id FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId" WHERE n.id = ${noticeId} AND ${SILENT}`
  const quiet = new Set(rows.map(({ id }) => id))
  const owing = await loadOwing(event.id, noticeId, await receiptRows(tx, event.id, noticeId, false), tx)
  return owing.filter(({ recipientId, owedNames }) => owedNames > 0 || quiet.has(recipientId))
}

/** Names to each liaison their silent people. The key of a message changes with the names. */
async function loadLiaisonMessage(
  { tx, event }: EventReading,
  { id: noticeId, title, answerBy }: Notice,
  silent: readonly ReceiptRow[],
  key: string,
): Promise<Telling & { event: EventHead; to: string[]; keyOf: (id: string) => string }> {
  const agents = (await unitAgentsOf(event.id, tx)).filter(({ role }) => role === "liaison")
  const liaisons = groupedBy(agents, ({ participationId }) => participationId)
  const silentIds = silent.map(({ participationId }) => participationId)
  const members = silentIds.length > 0 ? await unitMembersOf(event.id, tx, silentIds) : []
  const namesFor = (id: string): string[] =>
    members.filter(({ units }) => liaisons.get(id)?.some(({ unit }) => units.includes(unit))).map(({ name }) => name)
  const words = (locale: Locale, id: string): ToldWords => ({
    title: wordsFor(locale, "unitReceipts")("silent", { count: namesFor(id).length }),
    body: title,
    lines: [listed(namesFor(id), locale)],
    whole: { about: `silent ${noticeId}`, until: answerBy ? toMinutes(answerBy) : undefined },
  })
  const to = [...liaisons.keys()].filter((id) => namesFor(id).length > 0)
  return { event, key, keyOf: (id) => `${key}:${fingerprint(namesFor(id).join())}:${id}`, to, words }
}

/** The steps of the event's ladder that have come due for a notice. One whose time had passed when the notice was sent is not taken. */
async function findSteps(reading: EventReading, notice: Notice): Promise<DueReminder[]> {
  const { tx, event, now } = reading
  const { id, title, answerBy, chasedAt, createdAt } = notice
  const { ladder } = event.settings.notices
  const due = ladder.filter(({ hours }) => {
    const at = Number(answerBy) - hours * HOUR
    return at > Number(chasedAt ?? createdAt) && at <= Number(now)
  })
  if (due.length === 0 || !notice.wantsAnswer || Number(answerBy) <= Number(now) - HOUR) return []
  const silent = await loadSilent(reading, id)
  const toPeople: (Telling & { event: EventHead })[] = []
  const reminder = due.findLast(({ step }) => step === "remind")
  if (reminder) {
    const turn = 1 + ladder.filter(({ step }) => step === "remind").indexOf(reminder)
    toPeople.push({ ...(await loadReplyReminder(tx, event, silent, { occasion: `${reminder.hours}h`, turn })), event })
  }
  if (due.some(({ step }) => step === "liaison"))
    toPeople.push(await loadLiaisonMessage(reading, notice, silent, `${TO_LIAISONS}${id}:${newId()}`))
  const mark = (): Promise<unknown> => tx.notice.update({ where: { id }, data: { chasedAt: now } })
  return [{ toPeople, mark, audit: { action: "notice.remind", subject: { kind: "notice", id, title } } }]
}

/** The waiting messages about a notice that a reply has outdated, also those of a reminder by hand. A liaison gets the remaining names. */
async function findOutdated(reading: EventReading, notice: Notice, isAsking: boolean): Promise<DueReminder[]> {
  const { tx, event, waiting } = reading
  const own = waiting.filter(({ key }) => copyOfKey(key)?.noticeId === notice.id)
  const receipts = isAsking && own.length > 0 ? await receiptLines(tx, event.id, notice.id) : []
  const owing = receipts.length > 0 ? await loadOwing(event.id, notice.id, receipts, tx) : []
  const owingIds = new Set(owing.map(({ participationId }) => participationId))
  const found: DueReminder[] = [{ outdated: own.filter(({ participationId }) => !owingIds.has(participationId)) }]
  const toLiaisons = waiting.filter(({ round }) => round.startsWith(TO_LIAISONS + notice.id))
  for (const [round, messages] of groupedBy(toLiaisons, (message) => message.round)) {
    const fresh = await loadLiaisonMessage(reading, notice, isAsking ? await loadSilent(reading, notice.id) : [], round)
    const outdated = messages.filter(({ key, participationId }) => !key.startsWith(fresh.keyOf(participationId)))
    const to = fresh.to.filter((id) => outdated.some(({ participationId }) => participationId === id))
    found.push({ outdated, toPeople: [{ ...fresh, to }] })
  }
  return found.filter(({ outdated }) => outdated?.length)
}

/** Asks heads to endorse the requests for leave of the last hour. The key keeps it from being sent again. */
async function findEndorsements({ tx, event, now }: EventReading): Promise<DueReminder[]> {
  const recent = (await awaitingHeads(event, tx)).filter(({ saidAt }) => Number(now) - Number(saidAt) < HOUR)
  return recent.map(({ id, name, approvers }) => {
    const words = (locale: Locale): ToldWords => {
      const t = wordsFor(locale, "unitReceipts")
      return { title: t("toEndorse"), body: t("askedToEndorse", { name }), lines: [] }
    }
    return { toPeople: [{ event, key: `leave:${id}`, to: approvers, words }] }
  })
}

export const reminders: ReminderSource = {
  everyMinutes: 1,
  rounds: ["reminder:", TO_LIAISONS],
  events(now: Date) {
    const recent = { gt: new Date(now.getTime() - HOUR) }
    const request = { presence: { some: { decision: "PENDING" as const, saidAt: recent } } }
    return { OR: [{ notices: { some: { answerBy: recent } } }, { participations: { some: request } }] }
  },
  async due(reading: EventReading) {
    const { tx, event } = reading
    const closed = await closedOf(event.id, tx)
    const isOff = await isCalledOff(event.id, tx)
    const found: DueReminder[] = []
    for (const notice of await tx.notice.findMany({ where: { eventId: event.id } })) {
      const isAsking = !asksNoLonger(notice, closed) && !(isOff && notice.asksAbout !== "NOTICE")
      found.push(
        ...(await findOutdated(reading, notice, isAsking)),
        ...(isAsking ? await findSteps(reading, notice) : []),
      )
    }
    return [...found, ...(await findEndorsements(reading))]
  },
}
