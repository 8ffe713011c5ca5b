import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { MeetingRefusal } from "@/lib/core/meetings/schema"
import { openMeetings } from "@/lib/core/meetings/store/open"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { ApplyArrangement } from "../schema/wishes"
import { closeLostRoom } from "./closure"
import { putAll } from "./put"

type Applied = { meetings: number; closed: boolean }
type Refused = MeetingRefusal | { readonly code: "not_allowed" }

/**
 * Applies an arrangement or the accepted part of it: all moves in one transaction, or none. Rooms are checked after all
 * meetings have moved, so that they can swap. Refuses `room_taken` for a room that is not free, and
 * `meeting_changed_meanwhile`, with the current state, for a meeting changed since the proposal. `closure`: also closes a
 * lost room, unless somebody stays in it. Returns the number of changed meetings, and whether the room was closed.
 */
export const applyArrangement = (actor: Actor, input: ApplyArrangement): Promise<Outcome<Applied, Refused>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Applied, Refused>> => {
    const opened = await openMeetings(tx, actor, input.eventId)
    if (!opened.ok) return opened
    const { event } = opened.value
    const put = await putAll(tx, actor, opened.value, input.moves)
    if (!put.ok) return put
    const undo = put.value
    const closure = input.closure ? await closeLostRoom(tx, actor, input.closure) : accept(null)
    if (!closure.ok) return closure
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "arrangement.apply",
      subject: { kind: "event", id: event.id, title: event.title },
      before: { _places: undo, _closure: closure.value },
      after: { meetings: undo.length },
    })
    return accept({ meetings: undo.length, closed: closure.value !== null })
  })
