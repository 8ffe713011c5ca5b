import { writeAudit } from "@/lib/core/audit/store"
import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { valuesOf } from "@/lib/core/guest-list/rules/answers"
import { type OpenRefusal, openGuestList } from "@/lib/core/guest-list/store/open"
import { type WriteRefusal, writeAnswers } from "@/lib/core/guest-list/store/write"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { stateOf } from "@/lib/core/meetings/rules/changes"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { withoutPerson } from "@/lib/core/meetings/rules/take-off"
import type { MeetingRefusal } from "@/lib/core/meetings/schema"
import { rewriteHolds } from "@/lib/core/meetings/store/holds"
import { keepMeetings } from "@/lib/core/meetings/store/keep"
import { expectCurrent, openMeetings } from "@/lib/core/meetings/store/open"
import { writeState } from "@/lib/core/meetings/store/turn"
import { IMPORT_STEPS } from "@/lib/core/people/store/steps"
import { NOTHING_REMOVED } from "@/lib/core/undo-steps/schema/removed"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import type { ChangeSignUp, TakeOff } from "../schema/person-fix"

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

type Answered = Outcome<{ changed: number }, OpenRefusal | WriteRefusal>

/** Withdraws or exchanges one sign-up, and leaves the person's other answers. It can be undone. */
export const changeSignUp = (actor: Actor, input: ChangeSignUp, now: Date): Promise<Answered> =>
  inTransaction(async (tx): Promise<Answered> => {
    const { eventId, participationId: id, optionId, newOptionId } = input
    const opened = await openGuestList(tx, actor, eventId, now)
    if (!opened.ok) return opened
    const person = (await loadAttendees(tx, eventId, [id])).find((attendee) => attendee.id === id)
    if (!person) return refuse({ code: "no_such_person" })
    const questionId = person.answers.find(({ value }) => value === optionId)?.questionId
    if (!questionId) return refuse({ code: "no_such_question" })
    const values = valuesOf(person, questionId).flatMap((value) => (value === optionId ? (newOptionId ?? []) : value))
    await keepStep(tx, actor, IMPORT_STEPS, eventId)
    return writeAnswers(opened.value, [{ id, answers: { [questionId]: [...new Set(values)] } }])
  })
