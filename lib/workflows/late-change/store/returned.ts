import type { Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { isMeetingOver } from "@/lib/core/events/rules/meeting-end"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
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
import { NO_SEATS } from "../rules/touched"
import { dismissStandIns } from "./chairs-back"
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

/** Seats somebody who is back from leave: as it was published before they asked for it, or else like a late joiner. */
export async function seatReturned(
  { tx, actor, event, now }: Writing,
  { participationId, saidAt }: { participationId: string; saidAt: Date },
): Promise<void> {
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
  const lines: Worded[] = []
  // A plan that shares another's hall comes last, and may have the seat by then.
  for (const situation of situations.sort((a, b) => (a.plan?.hallFrom ? 1 : 0) - (b.plan?.hallFrom ? 1 : 0))) {
    const { meeting, plan, attendIds } = situation
    if (!plan || plan.seats.length === 0 || !attendIds.includes(participationId)) continue
    if (plan.seats.some((seat) => seat.participationId === participationId)) continue
    const loadSeat = async (): Promise<string | null> =>
      (await tx.seatAssignment.findFirst({ where: { planId: plan.id, participationId } }))?.seatId ?? null
    const to = findFormerSeat(situation, charts, participationId)
    const moves = [{ participationId, from: await loadSeat(), to, reason: { code: "late_change" as const } }]
    if (to) await attempt(tx, () => moveSeats(tx, actor, { eventId, planId: plan.id, moves }))
    const movedNames: string[] = []
    if ((await loadSeat()) === null) {
      const change = { ...NO_SEATS, added: [participationId] }
      const ground = { ...state, meetings: [meeting] }
      const { seats, solved } = await seatsLines(event, ground, change, { chosen: {}, compared: null }, tx)
      const written = await attempt(tx, () => writeSeats(tx, actor, eventId, { lines: { seats }, change, solved }))
      const others = seats.flatMap(({ cards }) => cards).filter((card) => card.participationId !== participationId)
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
  const resumed = await dismissStandIns({ tx, actor, event, now }, { ...state, meetings }, participationId)
  const passedOn = meetings
    .filter(
      ({ id, cancelled }) =>
        !cancelled && former?.meetings.find((old) => old.id === id)?.chair.includes(participationId),
    )
    .filter(({ scopes }) => !resolveScope(scopes, state.participants, ["CHAIR"]).has(participationId))
    .map(({ title }) => say((t) => t("returned.chairStays", { title })))
  const chairs = [...resumed, ...passedOn]
  if (chairs.length > 0) askFirst(tx, [{ title: wordsOf("meetings")((t) => t("onChange.title")), lines: chairs }])
}
