import { writeAudit } from "@/lib/core/audit/store"
import type { AnswerLine, Change, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import type { Prisma } from "@/lib/generated/prisma/client"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { textIn } from "@/lib/kernel/worded"
import { dayAndTime, midnightOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { servedRequests } from "../queries/requests"
import { carRuleOf } from "../queries/rule"
import { legsBegun, whoOf } from "../rules/rides"
import { type CarRequest, LIVE_STATES } from "../schema/request"
import { requestSubject } from "./requests"
import { tellAboutCars } from "./tell"

const say = wordsOf("cars")

/** The requests that people have made for themselves, and that nothing ties to a meeting. */
export const UNTIED: Prisma.CarRequestWhereInput = { state: { in: LIVE_STATES }, originKind: "link", meetingId: null }

type Untied = { readonly request: CarRequest; readonly line: AnswerLine; readonly moves: readonly string[] }

/** Each meeting that leaves its hours: a mark of where it goes, and the minutes in which a ride to it would have been. */
const movesOf = ({ before, moved, event }: Change): { mark: string; from: number; to: number }[] =>
  before.meetings.flatMap(({ id, from, to, cancelled }) => {
    const after = moved.find((other) => other.id === id)
    if (!after || from === null || to === null || cancelled) return []
    if (!after.cancelled && after.from === from && after.to === to) return []
    const mark = [id, after.from, after.to, after.cancelled].join()
    return { mark, from: toMinutes(midnightOf(fromMinutes(from), event.zone)), to }
  })

/**
 * A ride that somebody has asked for themselves may be for a meeting that moves, although nothing ties it to that. A move that was
 * warned of when it was made is not warned of again when it is published.
 */
export async function leftBehind(change: Change, tx: Tx): Promise<Untied[]> {
  const { before, event, now, isPublishing } = change
  const all = movesOf(change)
  if (all.length === 0) return []
  const spans = all.map(({ from, to }) => ({ at: { gte: fromMinutes(from), lte: fromMinutes(to) } }))
  const own = (await servedRequests(tx, { ...UNTIED, at: { gt: now }, OR: spans }))
    .filter((request) => legsBegun(request).length === 0)
    .filter(({ riderIds }) => before.participants.some(({ personId }) => riderIds.includes(personId)))
  const where = { id: { in: own.map(({ id }) => id) } }
  const warned =
    isPublishing && own.length > 0
      ? await tx.carRequest.findMany({ where, select: { id: true, warnedMoves: true } })
      : []
  return own.flatMap((request): Untied[] => {
    const known = warned.find(({ id }) => id === request.id)?.warnedMoves ?? []
    const moves = all.filter(({ from, to }) => from <= request.at && request.at <= to).map(({ mark }) => mark)
    if (moves.every((mark) => known.includes(mark))) return []
    const pickUpAt = request.rides.find(({ leg }) => leg === "OUT")?.pickUpAt
    const words = say((t, locale) =>
      t("change.untied", {
        who: whoOf(request),
        when: dayAndTime(fromMinutes(pickUpAt ?? request.at), event.zone, locale),
        isDue: String(pickUpAt === undefined && request.arrive),
      }),
    )
    return [{ request, moves, line: { key: request.id, tone: "warning", words } }]
  })
}

/** Warns the riders and the dispatcher. */
export async function tellOfUntied({ tx, actor, now }: Writing, untied: readonly Untied[]): Promise<void> {
  if (untied.length === 0) return
  const dispatcher = await tx.user.findUnique({ where: { id: (await carRuleOf(tx)).dispatcherId ?? "" } })
  for (const { request, line, moves } of untied) {
    const personIds = [...request.riderIds, ...(dispatcher?.personId ? [dispatcher.personId] : [])]
    const whole = { about: request.id, until: request.at }
    await tellAboutCars(tx, { personIds, lines: (locale) => [textIn(line.words, locale)], whole }, now)
    // Undo does not take back a warning that has been given.
    await unnoted(tx, () =>
      tx.carRequest.update({ where: { id: request.id }, data: { warnedMoves: { push: [...moves] } } }),
    )
    await writeAudit(tx, actor, { action: "car_request.warn", subject: requestSubject(request) })
  }
}
