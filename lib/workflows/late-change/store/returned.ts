import type { Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { isMeetingOver } from "@/lib/core/events/rules/meeting-end"
import { NAMED_ROLES } from "@/lib/core/meetings/rules/named-roles"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import type { Worded } from "@/lib/kernel/worded"
import { askFirst } from "@/lib/platform/editing"
import { situationsIn } from "@/lib/seating/queries/situation"
import type { SeatingSituation } from "@/lib/seating/rules/situation"
import { moveSeats } from "@/lib/seating/store/move"
import { PLAN_KEY, storedPlan } from "@/lib/session/itineraries/queries/stored-plan"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { attempt } from "@/lib/workflows/publishing/store/carry-out"
import { seatsLines } from "../queries/seats-lines"
import { stateOf } from "../queries/work-out"
import { newcomersOf } from "../rules/before"
import { movesBack } from "../rules/seat-lines"
import { NO_SEATS } from "../rules/touched"
import { type ChangeRecord, recordFormat } from "../schema/record"
import { writeSeats } from "./write-seats"

const say = wordsOf("lateChange")

/** Somebody's seat in earlier charts. Null if it is kept for a companion, or lies on a stage whose order has changed since. */
function findFormerSeat(
  { meeting, hall, plan }: SeatingSituation,
  charts: PlanSnapshot["seating"],
  id: string,
): string | null {
  const chart = charts.find(({ meetingId, hallId }) => meetingId === meeting.id && hallId === plan?.hallId)
  const former = new Map(chart?.seats.map((seat) => [seat.participationId, seat.seatId] as const))
  const seatId = former.get(id)
  if (!seatId || !hall || !plan || plan.holds.some((hold) => hold.seatId === seatId)) return null
  const stage = new Set(hall.geometry.seats.filter(({ area }) => area === "stage").map((seat) => seat.id))
  const hasMoved = plan.seats.some((seat) => stage.has(seat.seatId) && former.get(seat.participationId) !== seat.seatId)
  return stage.has(seatId) && hasMoved ? null : seatId
}

/** The change that has arranged this person's latest absence. */
async function loadLastAbsence({ tx, event }: Writing, participationId: string): Promise<ChangeRecord | undefined> {
  const [row] = await tx.$queryRaw<{ record: unknown }[]>`
    SELECT record FROM "LateChange" WHERE "eventId" = ${event.id} AND "undoneAt" IS NULL AND record->'toArrange' IS NULL
      AND record->'subject'->>'id' = ${participationId} AND record->>'what' IN ('leave', 'substitute') ORDER BY at DESC, id DESC LIMIT 1`
  return row && recordFormat.open(row.record)
}

/** Moves back everybody who moved for an absence, if they all still sit as it left them. Returns the names of the others, or null. */
async function restoreSeats(
  { tx, actor, event }: Writing,
  { id: planId, seats }: NonNullable<SeatingSituation["plan"]>,
  record: ChangeRecord,
): Promise<string[] | null> {
  const cards = record.seats.find((line) => line.planId === planId)?.cards ?? []
  const current = new Map(seats.map(({ participationId, seatId }) => [participationId, seatId]))
  const moves = movesBack(cards, current, record.subject.id, newcomersOf(record))
  if (moves.length === 0 || !(await attempt(tx, () => moveSeats(tx, actor, { eventId: event.id, planId, moves }))).ok)
    return null
  const others = moves.filter(({ participationId }) => participationId !== record.subject.id)
  return cards
    .filter((card) => others.some((move) => move.participationId === card.participationId))
    .map(({ name }) => name)
}

/** Seats somebody who is back from leave: as before it, or else like a late joiner. In a meeting under way nobody else moves. */
export async function seatReturned(
  writing: Writing,
  { participationId, saidAt }: { participationId: string; saidAt: Date },
): Promise<void> {
  const { tx, actor, event, now } = writing
  const eventId = event.id
  const { state } = await stateOf(event, tx)
  const meetings = state.meetings.filter((meeting) => !isMeetingOver(meeting, now))
  const situations = await situationsIn({ ...state, eventId, meetings }, null, tx)
  const version = await tx.planVersion.findFirst({
    where: { eventId, status: "PUBLISHED", publishedAt: { lt: saidAt } },
    orderBy: { number: "desc" },
    select: PLAN_KEY,
  })
  const former = version && (await storedPlan(tx, version))
  const charts = former?.seating ?? []
  const absence = await loadLastAbsence(writing, participationId)
  const lines: Worded[] = []
  // A plan that shares another's hall comes last, and may have the seat by then.
  for (const situation of situations.sort((a, b) => (a.plan?.hallFrom ? 1 : 0) - (b.plan?.hallFrom ? 1 : 0))) {
    const { meeting, plan, attendIds } = situation
    if (!plan || plan.seats.length === 0 || !attendIds.includes(participationId)) continue
    if (plan.seats.some((seat) => seat.participationId === participationId)) continue
    const loadSeat = async (): Promise<string | null> =>
      (await tx.seatAssignment.findFirst({ where: { planId: plan.id, participationId } }))?.seatId ?? null
    const isUnderWay = meeting.from !== null && meeting.from <= toMinutes(now)
    // A stand-in who keeps the role keeps its seat.
    const isRecast =
      absence?.recastIds.includes(meeting.id) &&
      !resolveScope(meeting.scopes, state.participants, NAMED_ROLES).has(participationId)
    const restored = absence && !isUnderWay && !isRecast ? await restoreSeats(writing, plan, absence) : null
    const to = restored ? await loadSeat() : findFormerSeat(situation, charts, participationId)
    const moves = [{ participationId, from: await loadSeat(), to, reason: { code: "late_change" as const } }]
    if (to && !restored) await attempt(tx, () => moveSeats(tx, actor, { eventId, planId: plan.id, moves }))
    const movedNames = restored ?? []
    if ((await loadSeat()) === null) {
      const change = { ...NO_SEATS, added: [participationId] }
      const ground = { ...state, meetings: [meeting] }
      const { seats, solved } = await seatsLines(event, ground, change, { chosen: {}, compared: null }, tx)
      const others = seats.flatMap(({ cards }) => cards).filter((card) => card.participationId !== participationId)
      if (isUnderWay && others.length > 0) continue
      const written = await attempt(tx, () => writeSeats(tx, actor, eventId, { lines: { seats }, change, solved }))
      if (written.ok) movedNames.push(...others.map(({ name }) => name))
    }
    const seatId = await loadSeat()
    const { title } = meeting
    if (seatId === null) lines.push(say((t) => t("returned.noSeat", { title })))
    else lines.push(say((t) => t(seatId === to ? "returned.formerSeat" : "returned.newSeat", { title })))
    if (movedNames.length > 0)
      lines.push(say((t, locale) => t("returned.othersMove", { title, names: listed(movedNames, locale) })))
  }
  if (lines.length > 0) askFirst(tx, [{ title: say((t) => t("regrouped.seatsTitle")), lines }])
}
