import { loadEventVenue } from "@/lib/core/events/queries/venue"
import { openDraft } from "@/lib/core/events/store/draft"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { everybodyText } from "@/lib/core/meetings/rules/attendees"
import { UNNAMED_VENUE } from "@/lib/core/meetings/rules/exchange/match-rooms"
import { createMeetingInput } from "@/lib/core/meetings/schema"
import { writeMeeting } from "@/lib/core/meetings/store/create"
import { makeRooms } from "@/lib/core/meetings/store/import-rooms"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import type { Tx } from "@/lib/platform/db"
import { writePlan } from "@/lib/seating/store/plan"
import type { DinnerInput } from "../schema"

/** A new room's capacity is assumed: the guests so far and a fifth more, rounded up to a multiple of this. */
const CAPACITY_STEP = 50
/** An end before the start is on the next morning up to this time. A later one is a typing error, and is refused. */
const LATEST_END = "06:00"

async function addRoom(tx: Tx, actor: Actor, { eventId, roomName: name }: DinnerInput): Promise<Outcome<string>> {
  if (name === "") return refuse({ code: "dinner_needs_room", input: "roomName" })
  const guests = await tx.participation.count({ where: { eventId } })
  const capacity = Math.max(1, Math.ceil((guests * 1.2) / CAPACITY_STEP)) * CAPACITY_STEP
  const venueId = (await loadEventVenue(eventId, tx))?.id ?? UNNAMED_VENUE
  const choice = { kind: "new", venueId, capacity, isAssumed: true } as const
  const made = await makeRooms(tx, actor, [{ key: name, name, count: 1, nearest: [], choice }])
  return made.ok ? accept(made.value.get(name) as string) : made
}

/**
 * Leads from a guest list to a floor plan in one step: a meal for everybody, its room if that is new, and tables for its guests.
 * Refusals: dinner_needs_room, and those of `makeRooms`, `writeMeeting` and `writePlan`.
 */
export const addDinner = (actor: Actor, input: DinnerInput): Promise<Outcome<{ meetingId: string }>> =>
  ledgerTransaction<{ meetingId: string }, Refusal>(async (tx) => {
    const { eventId, roomName: _, ...fields } = input
    const opened = await openDraft(tx, actor, eventId, "seating")
    if (!opened.ok) return opened
    const room = input.roomId === "" ? await addRoom(tx, actor, input) : accept(input.roomId)
    if (!room.ok) return room
    const endsAtNight = input.day !== "" && input.to < input.from && input.to <= LATEST_END
    const endDay = endsAtNight ? dayAfter(input.day, 1) : ""
    const dinner = { ...fields, eventId, endDay, roomId: room.value, kind: "MEAL", scopeText: everybodyText() }
    const meeting = await writeMeeting(tx, actor, createMeetingInput.parse(dinner))
    if (!meeting.ok) return meeting
    const meetingId = meeting.value.id
    const plan = await writePlan(tx, actor, { eventId, meetingId })
    return plan.ok ? accept({ meetingId }) : plan
  })
