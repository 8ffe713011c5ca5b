import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import type { MeetingRefusal } from "@/lib/core/meetings/schema"
import { assignEverybody } from "@/lib/core/meetings/store/attendees"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { seatingSituations } from "../queries/situation"
import { unseatedMeetings } from "../queries/unseated"
import { fillInMoves, sessionsToFillIn } from "../rules/change/fill-in"
import { seatsByGivenRank } from "../rules/top-table"
import type { SeatingRefusal } from "../schema/refusals"
import { applyMoves } from "./move"
import { createAndArrangePlan } from "./plan"

/** Returns the number of sessions whose seats changed. */
async function fillInSeats(
  actor: Actor,
  { id: eventId, settings }: EventHead,
  meetingId?: string,
): Promise<Outcome<number, SeatingRefusal>> {
  const incomplete = sessionsToFillIn(await seatingSituations(eventId, meetingId), settings)
  for (const { meeting } of incomplete) {
    // Read again, because a shared hall has followed the sessions before it.
    const [situation] = await seatingSituations(eventId, meeting.id)
    const moves = situation ? fillInMoves(situation, settings) : []
    if (!situation?.plan || moves.length === 0) continue
    const moved = await applyMoves(actor, { eventId, planId: situation.plan.id, moves })
    if (!moved.ok) return moved
  }
  return accept(incomplete.length)
}

/** Lets the seats follow a change of attendees, as steps of their own. If a plan refuses, the change stands and the checks name the seats. */
export const withSeatsFollowing =
  <Input extends { eventId: string; meetingId?: string }, Saved extends Outcome<unknown>>(
    save: (actor: UserActor, input: Input) => Promise<Saved>,
  ) =>
  async (actor: UserActor, input: Input): Promise<Saved> => {
    const saved = await save(actor, input)
    const access = saved.ok ? await eventFor(actor, input.eventId) : null
    if (!access || !seatsByGivenRank(access.event.settings)) return saved
    const [edited] = input.meetingId ? await meetingPlansOf(input.eventId, db(), input.meetingId) : []
    const attendees = edited?.scopes.filter(({ role }) => role === "ATTEND")
    // An emptied or mistyped field must not clear the plan.
    if (attendees && (attendees.length === 0 || attendees.some(({ kind }) => kind === "TEXT"))) return saved
    await fillInSeats(actor, access.event, input.meetingId)
    return saved
  }

/**
 * Seats every meeting that everybody attends and that has no plan, and gives free seats to people who lack one in a seated
 * session. Each is a change of its own, which can be undone. Returns how many
 * were seated. With `meetingId`, assigns everybody to that open session and seats it alone. Refusals: those of createPlan,
 * applyMoves and assignEverybody.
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
  const filled = await fillInSeats(actor, access.event, meetingId)
  if (!filled.ok) return filled
  for (const { meeting } of wanted) {
    const arranged = await createAndArrangePlan(actor, eventId, meeting.id)
    if (!arranged.ok) return arranged
  }
  return accept({ meetings: wanted.length + filled.value })
}
