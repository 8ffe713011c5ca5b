import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { MadeStep } from "@/lib/core/undo-steps/schema"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { checkSlot } from "../rules/meeting-time"
import { movedMeetings } from "../rules/moved"
import type { MeetingRefusal, MoveMeeting, MoveMeetings } from "../schema"
import { keepMeetings } from "./keep"
import { expectCurrent, openMeetings } from "./open"
import { checkStandings, writeMoved } from "./write-moved"

/**
 * Changes the time or room of a meeting, with `family` also of the meetings below it. Refuses `room_taken` when a room
 * is not free and `meeting_changed_meanwhile` when the user saw an older revision. Returns the new revision. A meeting
 * that loses its time keeps its length as planned minutes.
 */
export const moveMeeting = (actor: Actor, input: MoveMeeting): Promise<Outcome<{ revision: number }, MeetingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<{ revision: number }, MeetingRefusal>> => {
    const opened = await openMeetings(tx, actor, input.eventId)
    if (!opened.ok) return opened
    const found = await expectCurrent(opened.value, input.meetingId, input.revision)
    if (!found.ok) return found
    const slot = checkSlot(input.from, input.to)
    if (!slot.ok) return slot
    if ((await opened.value.roomName(input.roomId)) === null) return refuse({ code: "no_such_room" })
    const written = await writeMoved(tx, actor, opened.value, movedMeetings(opened.value.meetings, input))
    if (!written.ok) return written
    await keepMeetings(tx, actor, opened.value, movedCode(input), input.meetingId)
    return accept({ revision: found.value.revision + 1 })
  })

const movedCode = ({ from }: { from: number | null }) => (from === null ? "meeting_shelved" : "meeting_moved")

/** New revisions by meeting id, and how the move is taken back. */
export type Moved = { revisions: Record<string, number>; made: MadeStep }

/** Moves several meetings at once, all or none, with the refusals of `moveMeeting`. Meetings may swap places. */
export const moveMeetings = (actor: Actor, input: MoveMeetings): Promise<Outcome<Moved, MeetingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Moved, MeetingRefusal>> => {
    const opened = await openMeetings(tx, actor, input.eventId)
    if (!opened.ok) return opened
    const moved = await checkStandings(opened.value, input.moves)
    if (!moved.ok) return moved
    const written = await writeMoved(tx, actor, opened.value, moved.value)
    if (!written.ok) return written
    const [first] = input.moves
    const made = first ? await keepMeetings(tx, actor, opened.value, movedCode(first), first.meetingId) : null
    return accept({ revisions: Object.fromEntries(moved.value.map(({ id, revision }) => [id, revision + 1])), made })
  })
