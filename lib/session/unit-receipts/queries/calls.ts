import { eventFor } from "@/lib/core/events/queries/access"
import { maySendNotices } from "@/lib/core/notices/policy"
import { loadOwing } from "@/lib/core/notices/queries/owing"
import { type ReceiptRow, receiptRows } from "@/lib/core/notices/queries/receipts"
import { importanceOf } from "@/lib/core/people/rules/heads"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { db } from "@/lib/platform/db"
import { changesFormat } from "@/lib/session/itineraries/schema/itinerary"
import { loadUnitCalls } from "./unit-calls"

/** Minutes for which a call that was begun keeps others away. */
const CALL_MINUTES = 5
const SHOWN = 30

/** Who is on the telephone with somebody, going by their latest call. */
export const callerOf = (last: Prisma.PhoneCallModel | null | undefined, now: Date) =>
  last?.result === "calling" && now.getTime() - last.at.getTime() < CALL_MINUTES * 60_000 ? last : null

const hasMissedChange = ({ reach, noticeVersion }: ReceiptRow): boolean => (noticeVersion ?? 0) > 1 && reach !== "seen"

/**
 * Whom to telephone about a notice (null: the published plan): those who owe a reply, and those who have not seen a change. By rank, then heads,
 * then deputies; whoever is to be tried later comes last. A unit stands once for all the places that it has not named.
 * Null unless the actor sends notices.
 */
export async function callListFor(actor: Actor, eventId: string, noticeId: string | null, now: Date) {
  const access = await eventFor(actor, eventId)
  if (!access || !maySendNotices(actor, access.membership)) return null
  const [receipts, unitCalls, calls] = await Promise.all([
    receiptRows(db(), eventId, noticeId, true),
    loadUnitCalls(db(), eventId),
    db().phoneCall.findMany({
      where: { recipient: { notice: { eventId } } },
      orderBy: [{ at: "desc" }, { id: "desc" }],
      include: { recipient: { select: { participationId: true, noticeId: true } } },
    }),
  ])
  const calleeOf = ({ participationId }: { participationId: string }): string =>
    unitCalls.get(participationId)?.unit ?? participationId
  const callsTo = groupedBy(calls, ({ recipient }) => calleeOf(recipient))
  const owed = new Map(
    (await loadOwing(eventId, noticeId, receipts)).map((row) => [row.participationId, row.owedNames]),
  )
  const due = groupedBy(
    receipts.filter((row) => owed.has(row.participationId) || hasMissedChange(row)),
    calleeOf,
  )
  const rows = receipts
    .filter((row) => due.get(calleeOf(row))?.[0] === row)
    .map((row) => {
      const own = callsTo.get(calleeOf(row)) ?? []
      const tries = own.filter(({ result, recipient }) => result !== "calling" && recipient.noticeId === row.noticeId)
      const nextAt = tries[0]?.nextAt
      const unitCall = unitCalls.get(row.participationId)
      const places = owed.get(row.participationId) || (due.get(calleeOf(row))?.length ?? 0)
      const awaited = unitCall ? { liaison: unitCall.liaison, places } : null
      return {
        ...row,
        phone: unitCall?.phone ?? row.phone,
        awaited,
        tries,
        caller: callerOf(own[0], now),
        nextAt: nextAt && nextAt > now ? nextAt : null,
      }
    })
  rows.sort((a, b) => Number(a.nextAt) - Number(b.nextAt) || importanceOf(a) - importanceOf(b))
  const shown = rows.slice(0, SHOWN)
  const copies = await db().noticeRecipient.findMany({
    where: { id: { in: shown.map(({ recipientId }) => recipientId) } },
    select: { id: true, changes: true },
  })
  return {
    ...access,
    count: rows.length,
    rows: shown.map((row) => ({
      ...row,
      changes:
        (row.noticeVersion ?? 0) > 1
          ? changesFormat.open(copies.find(({ id }) => id === row.recipientId)?.changes)
          : [],
    })),
  }
}

/** The notices that want an answer, newest first; of published versions only the newest. Callers check permissions. */
export async function askingNotices(eventId: string) {
  const all = await db().notice.findMany({
    where: { eventId, wantsAnswer: true },
    select: { id: true, kind: true, title: true },
    orderBy: { id: "desc" },
    take: 100,
  })
  return all.filter((notice) => notice.kind === "EXPLICIT" || notice === all.find(({ kind }) => kind === "PUBLISHED"))
}
