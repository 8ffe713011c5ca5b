import type { Writing } from "@/lib/core/contracts/change"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { readGuests } from "@/lib/core/people/rules/import/party"
import type { ParticipantInput } from "@/lib/core/people/schema"
import { addParticipant, createParticipant, type EditRefusal } from "@/lib/core/people/store/edit"
import { IMPORT_STEPS } from "@/lib/core/people/store/steps"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { loadAttendees } from "../queries/attendees"
import { matchGuests } from "../rules/guests"
import { spellingKey } from "../rules/partners"
import { type AnswerCells, REPLIES, type Wanted } from "../schema"
import { type OpenRefusal, openGuestList } from "./open"
import { findMeant, type PartnerRefusal, setPartner, writePartners } from "./partners"
import { type WriteRefusal, writeAnswers } from "./write"

type Written = Outcome<{ changed: number }, OpenRefusal | WriteRefusal | PartnerRefusal>

/** Gives these people the guests whom a text names. Somebody who is on the list already becomes a partner instead. */
async function setGuests(writing: Writing, ids: readonly string[], text: string): Promise<Written> {
  const { tx, event } = writing
  const people = await loadAttendees(tx, event.id)
  const parties = groupedBy(people, ({ guestOfId }) => guestOfId)
  const [own = ""] = ids
  const ownGuests = new Set(ids.flatMap((id) => parties.get(id) ?? []).map(({ name }) => spellingKey(name)))
  const typed = readGuests(text).map((name) => ({
    name,
    meant: ownGuests.has(spellingKey(name)) ? [] : findMeant(people, own, name),
  }))
  const listed = typed.flatMap(({ meant }) => meant)
  if (typed.some(({ meant }) => meant.length > 1) || (listed.length > 0 && ids.length > 1))
    return refuse({ code: "partner_unclear" })
  const names = typed.filter(({ meant }) => meant.length === 0).map(({ name }) => name)
  const written = await writeAnswers(
    writing,
    ids.map((id) => ({ id, guests: matchGuests(names, parties.get(id) ?? []) })),
  )
  if (!written.ok || listed.length === 0) return written
  const changes = listed.flatMap(({ id }) => [
    { id: own, partnerId: id, formerIds: [] },
    { id, partnerId: own, formerIds: [] },
  ])
  const linked = await writePartners(writing, await loadAttendees(tx, event.id), changes)
  return accept({ changed: Math.max(written.value.changed, linked) })
}

type Created = Outcome<{ id: string; kept: boolean }, EditRefusal | OpenRefusal | WriteRefusal | PartnerRefusal>

/** Adds a person with whom they come, as one change that can be undone. Refuses as `createParticipant` and as the column of guests. */
export function createWithParty(
  actor: Actor,
  { comesWith = "", ...input }: ParticipantInput & { eventId: string; comesWith?: string },
  now: Date,
): Promise<Created> {
  if (comesWith === "") return createParticipant(actor, input)
  return inTransaction(async (tx): Promise<Created> => {
    const opened = await openGuestList(tx, actor, input.eventId, now)
    if (!opened.ok) return opened
    await keepStep(tx, actor, { ...IMPORT_STEPS, namedBy: ["people.create"] }, input.eventId)
    const added = await addParticipant(tx, actor, input)
    if (!added.ok) return added
    const joined = await setGuests(opened.value, [added.value.id], comesWith)
    return joined.ok ? added : joined
  })
}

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
    const changeOf = (): Omit<Wanted, "id"> => {
      if (column === "reply") return { reply }
      if (column === "days") return { absentDays: days.filter((day) => !values.includes(day)) }
      return { answers: { [column]: values } }
    }
    await keepStep(tx, actor, IMPORT_STEPS, eventId)
    if (column === "guests") return setGuests(opened.value, ids, values.join(";"))
    if (column === "partner") return setPartner(opened.value, ids, values.join(";").trim())
    return writeAnswers(
      opened.value,
      ids.map((id) => ({ id, ...changeOf() })),
    )
  })
