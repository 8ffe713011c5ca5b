import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { MeetingRefusal } from "@/lib/core/meetings/schema"
import { openMeetings } from "@/lib/core/meetings/store/open"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { lastApplied } from "../queries/last-applied"
import type { UndoArrangement } from "../schema/wishes"
import { reopenRoom } from "./closure"
import { putAll } from "./put"

type Refused = MeetingRefusal | { readonly code: "nothing_to_undo" }

/**
 * Undoes the last accepted arrangement: all meetings return to their old places, or none, and a room closed with it opens. Refuses `nothing_to_undo`,
 * and `meeting_changed_meanwhile` when one of them has changed since. Rooms that were contested before are contested
 * again.
 */
export const undoArrangement = (
  actor: Actor,
  input: UndoArrangement,
): Promise<Outcome<{ meetings: number }, Refused>> =>
  ledgerTransaction(async (tx): Promise<Outcome<{ meetings: number }, Refused>> => {
    const opened = await openMeetings(tx, actor, input.eventId)
    if (!opened.ok) return opened
    const { event } = opened.value
    const applied = await lastApplied(event.id, tx)
    if (!applied) return refuse({ code: "nothing_to_undo" })
    if (applied.closure !== null) await reopenRoom(tx, actor, applied.closure)
    const put = await putAll(tx, actor, opened.value, applied.places, true)
    if (!put.ok) return put
    const meetings = put.value.length
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "arrangement.undo",
      subject: { kind: "event", id: event.id, title: event.title },
      after: { meetings },
    })
    return accept({ meetings })
  })
