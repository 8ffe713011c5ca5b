import { IMPORT_STEPS } from "@/lib/core/people/store/steps"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { loadAttendees } from "../queries/attendees"
import { valuesOf } from "../rules/answers"
import type { ChangeSignUp } from "../schema"
import { type OpenRefusal, openGuestList } from "./open"
import { type WriteRefusal, writeAnswers } from "./write"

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
