import { eventDays } from "@/lib/core/events/rules/event-days"
import { readGuests } from "@/lib/core/people/rules/import/party"
import { IMPORT_STEPS } from "@/lib/core/people/store/steps"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { loadAttendees } from "../queries/attendees"
import { matchGuests } from "../rules/guests"
import { type AnswerCells, REPLIES, type Wanted } from "../schema"
import { type OpenRefusal, openGuestList } from "./open"
import { type PartnerRefusal, setPartner } from "./partners"
import { type WriteRefusal, writeAnswers } from "./write"

type Written = Outcome<{ changed: number }, OpenRefusal | WriteRefusal | PartnerRefusal>

/** Sets one column of the table for these people, as one change that can be undone. */
export const setAnswerCells = (actor: Actor, { eventId, column, ...input }: AnswerCells, now: Date): Promise<Written> =>
  inTransaction(async (tx): Promise<Written> => {
    const opened = await openGuestList(tx, actor, eventId, now)
    if (!opened.ok) return opened
    const ids = [...new Set(input.ids)]
    const values = input.values.filter((value) => value !== "")
    const days = eventDays(opened.value.event).map(({ iso }) => iso)
    const reply = REPLIES.find((known) => known === (values[0] ?? "NONE"))
    if (column === "reply" && !reply) return refuse({ code: "no_such_question" })
    if (column === "days" && values.some((day) => !days.includes(day))) return refuse({ code: "no_such_day" })
    const people = column === "guests" ? await loadAttendees(tx, eventId, ids) : []
    const changeOf = (id: string): Omit<Wanted, "id"> => {
      if (column === "reply") return { reply }
      if (column === "days") return { absentDays: days.filter((day) => !values.includes(day)) }
      if (column !== "guests") return { answers: { [column]: values } }
      return {
        guests: matchGuests(
          readGuests(values.join(";")),
          people.filter(({ guestOfId }) => guestOfId === id),
        ),
      }
    }
    await keepStep(tx, actor, IMPORT_STEPS, eventId)
    if (column === "partner") return setPartner(opened.value, ids, values.join(";").trim())
    return writeAnswers(
      opened.value,
      ids.map((id) => ({ id, ...changeOf(id) })),
    )
  })
