import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { stateOf } from "@/lib/core/meetings/rules/changes"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { withoutPerson } from "@/lib/core/meetings/rules/take-off"
import type { MeetingRefusal } from "@/lib/core/meetings/schema"
import { rewriteHolds } from "@/lib/core/meetings/store/holds"
import { keepMeetings } from "@/lib/core/meetings/store/keep"
import { expectCurrent, openMeetings } from "@/lib/core/meetings/store/open"
import { writeState } from "@/lib/core/meetings/store/turn"
import { NOTHING_REMOVED } from "@/lib/core/undo-steps/schema/removed"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { TakeOff } from "../schema/person-fix"

/** Takes a person off a session or replaces them there, as one change that can be undone. */
export const takeOffSession = (actor: Actor, input: TakeOff): Promise<Outcome<null, MeetingRefusal>> =>
  ledgerTransaction(async (tx): Promise<Outcome<null, MeetingRefusal>> => {
    const opened = await openMeetings(tx, actor, input.eventId)
    if (!opened.ok) return opened
    const found = await expectCurrent(opened.value, input.meetingId, input.revision)
    if (!found.ok) return found
    const before = found.value
    const { participants } = await opened.value.roster()
    const person = listedAs(participants, input.participationId)
    const successor = input.successorId === null ? null : listedAs(participants, input.successorId)
    const isNamed = before.scopes.some(({ participationId }) => participationId === input.participationId)
    if (!person || !isNamed || successor === undefined || successor === person)
      return refuse({ code: "no_such_person" })
    const { scopes, scopeText, chairText, agenda } = stateOf(withoutPerson(before, person, successor, participants))
    const written = await writeState(
      tx,
      opened.value,
      before.id,
      { scopes, scopeText, chairText, agenda },
      before,
      NOTHING_REMOVED,
    )
    if (!written.ok) return written
    const holds = await rewriteHolds(tx, opened.value, new Set())
    if (!holds.ok) return holds
    await writeAudit(tx, actor, {
      eventId: input.eventId,
      action: "meeting.update",
      subject: { kind: "meeting", id: before.id, title: before.title },
      before: { scope: person.name },
      after: { scope: successor?.name ?? "" },
    })
    await keepMeetings(tx, actor, opened.value, "meeting_changed", before.id)
    return accept(null)
  })
