import { presenceOf } from "@/lib/core/presence/queries/presence"
import { type Away, absentOf, type Presence } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { drawUsualHall } from "@/lib/core/venues/store/usual-hall"
import type { Actor } from "@/lib/kernel/actor"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { seatingSituations } from "@/lib/seating/queries/situation"
import { planState, seatingSettings } from "@/lib/seating/schema"
import type { KeptPlan } from "@/lib/seating/schema/kept-plan"
import type { SeatingRefusal } from "@/lib/seating/schema/refusals"
import { adjustSeats } from "@/lib/seating/store/adjust"
import { arrangeSeats } from "@/lib/seating/store/arrange"
import { keepPlan } from "@/lib/seating/store/kept-plan"
import { leaveHall, takeToHall } from "@/lib/seating/store/rehall"
import type { WorkedOut } from "../queries/work-out"
import type { HallLine } from "../schema/lines"

type Written = { readonly planMarks: Record<string, string>; readonly before: readonly KeptPlan[] }

/** Takes the seating plans of moved meetings to their new halls, and frees the seats of people who are away at the new time. */
export async function takeSeatsAlong(
  tx: Tx,
  actor: Actor,
  eventId: string,
  { lines, read }: WorkedOut,
): Promise<Outcome<Written, SeatingRefusal>> {
  const before: KeptPlan[] = []
  for (const line of lines.halls) {
    const kept = await keepPlan(tx, line.planId)
    const roomId = lines.places.find(({ meetingId }) => meetingId === line.meetingId)?.is.roomId
    const room = (await read.rooms()).find(({ id }) => id === roomId)
    if (room && line.hall !== "") await drawUsualHall(tx, actor, room)
    const taken = await takeAlong(tx, actor, eventId, line)
    if (!taken.ok) return taken
    const { revision } = await tx.seatingPlan.findUniqueOrThrow({
      where: { id: line.planId },
      select: { revision: true },
    })
    if (kept) before.push({ ...kept, revision })
  }
  const retimed = lines.places.filter(({ was, is }) => was.from !== is.from)
  const presence: Presence = retimed.length > 0 ? await presenceOf(eventId, tx) : new Map()
  for (const { meetingId, is } of retimed) {
    const absent = absentOf(presence.keys(), presence, heldOf({ id: meetingId, from: is.from }))
    const freed = await freeSeats(tx, actor, { eventId, meetingId }, absent)
    if (!freed.ok) return freed
    const kept = freed.value
    if (kept && before.every(({ planId }) => planId !== kept.planId)) before.push(kept)
  }
  const planMarks: Record<string, string> = {}
  for (const { planId } of before) planMarks[planId] = await planMark(tx, planId)
  return accept({ planMarks, before })
}

/** A meeting may have moved into somebody's leave. Returns its plan as it was, if they had a seat. */
async function freeSeats(
  tx: Tx,
  actor: Actor,
  { eventId, meetingId }: { eventId: string; meetingId: string },
  absent: readonly Away[],
): Promise<Outcome<KeptPlan | null, SeatingRefusal>> {
  const where = { plan: { meetingId }, participationId: { in: absent.map(({ participationId }) => participationId) } }
  const seats = absent.length > 0 ? await tx.seatAssignment.findMany({ where }) : []
  const [situation] = seats.length > 0 ? await seatingSituations(eventId, meetingId, tx) : []
  if (!situation?.hall || !situation.plan) return accept(null)
  const { hall, plan } = situation
  const kept = await keepPlan(tx, plan.id)
  const attendIds = [...situation.attendIds, ...seats.map(({ participationId }) => participationId)]
  const adjusted = await adjustSeats(tx, actor, eventId, { ...situation, hall, plan, attendIds })
  if (!adjusted.ok) return adjusted
  const { revision } = await tx.seatingPlan.findUniqueOrThrow({ where: { id: plan.id }, select: { revision: true } })
  return accept(kept ? { ...kept, revision } : null)
}

async function takeAlong(
  tx: Tx,
  actor: Actor,
  eventId: string,
  { planId, hall, anew }: HallLine,
): Promise<Outcome<unknown, SeatingRefusal>> {
  if (hall === "") return leaveHall(tx, actor, { eventId, planId })
  const taken = await takeToHall(tx, actor, { eventId, planId })
  if (!taken.ok || !anew) return taken
  const { settings } = await tx.seatingPlan.findUniqueOrThrow({ where: { id: planId }, select: { settings: true } })
  return arrangeSeats(tx, actor, { eventId, planId, settings: seatingSettings.parse(settings) })
}

/** A fingerprint of all that putting a plan back would overwrite. Later changes that have been undone leave it the same. */
export async function planMark(tx: Tx, planId: string): Promise<string> {
  const { seats = [], settings, hallId, hallFromId, layout } = (await keepPlan(tx, planId)) ?? {}
  const taken = seats.map(({ seatId, participationId, locked }) => [seatId, participationId, locked].join()).sort()
  return fingerprint(
    JSON.stringify([taken, planState.parse(settings ?? {}), hallId, hallFromId, ...(layout ? [layout] : [])]),
  )
}
