import type { Writing } from "@/lib/core/contracts/change"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { MeetingRefusal } from "@/lib/core/meetings/schema"
import { assignEverybody } from "@/lib/core/meetings/store/attendees"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { seatingSituations } from "../queries/situation"
import { unseatedMeetings } from "../queries/unseated"
import { fillInMoves, sessionsToFillIn } from "../rules/change/fill-in"
import type { SeatingRefusal } from "../schema/refusals"
import { moveSeats } from "./move"
import { createAndArrangePlan } from "./plan"

/** Frees and gives seats after a change of attendees, in one meeting or in all. Returns the number of sessions whose seats changed. */
export async function fillInSeats(
  { tx, actor, event: { id: eventId, settings } }: Omit<Writing, "now">,
  meetingId?: string,
): Promise<Outcome<number, SeatingRefusal>> {
  const incomplete = sessionsToFillIn(await seatingSituations(eventId, meetingId, tx), settings)
  for (const { meeting } of incomplete) {
    // Read again, because a shared hall has followed the sessions before it.
    const [situation] = await seatingSituations(eventId, meeting.id, tx)
    const moves = situation ? fillInMoves(situation, settings) : []
    if (!situation?.plan || moves.length === 0) continue
    const moved = await moveSeats(tx, actor, { eventId, planId: situation.plan.id, moves })
    if (!moved.ok) return moved
  }
  return accept(incomplete.length)
}

/** `fillInSeats` after a change that concerns only these people. Unless one of them needs a seat, nobody else is read. */
export async function fillInSeatsOf(
  writing: Omit<Writing, "now">,
  meetingId: string,
  ids: readonly string[],
): Promise<Outcome<unknown, SeatingRefusal>> {
  const { tx, actor, event } = writing
  const [situation] = await seatingSituations(event.id, meetingId, tx, ids)
  const plan = situation?.plan
  if (!situation || !plan) return accept(null)
  const seated = new Set(plan.seats.map(({ participationId }) => participationId))
  if (plan.hallFrom || situation.attendIds.some((id) => !seated.has(id))) return fillInSeats(writing, meetingId)
  const own = new Set(ids)
  const moves = fillInMoves(situation, event.settings).filter(({ participationId }) => own.has(participationId))
  return moves.length > 0 ? moveSeats(tx, actor, { eventId: event.id, planId: plan.id, moves }) : accept(null)
}

/**
 * Seats every meeting that everybody attends and that has no plan, and gives free seats to people who lack one in a seated
 * session. Each is a change of its own, which can be undone. Returns how many
 * were seated. With `meetingId`, assigns everybody to that open session and seats it alone. Refusals: those of createPlan,
 * moveSeats and assignEverybody.
 */
export async function seatEverybody(
  actor: Actor,
  { eventId, meetingId }: { eventId: string; meetingId?: string | undefined },
): Promise<Outcome<{ meetings: number }, SeatingRefusal | MeetingRefusal>> {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "seating")) return refuse({ code: "not_allowed" })
  if (meetingId) {
    const assigned = await assignEverybody(actor, { eventId, meetingId })
    if (!assigned.ok) return assigned
  }
  const wanted = (await unseatedMeetings(eventId)).filter(({ meeting, isForEverybody }) =>
    meetingId ? meeting.id === meetingId : isForEverybody,
  )
  const filled = await inTransaction((tx) => fillInSeats({ tx, actor, event: access.event }, meetingId))
  if (!filled.ok) return filled
  for (const { meeting } of wanted) {
    const arranged = await createAndArrangePlan(actor, eventId, meeting.id)
    if (!arranged.ok) return arranged
  }
  return accept({ meetings: wanted.length + filled.value })
}
