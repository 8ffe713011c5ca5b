import type { Writing } from "@/lib/core/contracts/change"
import { isCalledOff, isPastReplies } from "@/lib/core/events/queries/closed"
import { lockEvent } from "@/lib/core/events/store/lock"
import { writeNeeds } from "@/lib/core/guest-list/store/needs"
import { writeAnswers } from "@/lib/core/guest-list/store/write"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { endLeave } from "@/lib/core/leave/store/request"
import { type LinkHolder, THE_PROGRAM } from "@/lib/kernel/actor"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { loadLinkPlaces } from "../queries/link-places"
import { linkOptions } from "../rules/link-options"
import type { LinkPlace } from "../schema/link-place"
import { type PlaceAnswer, type PlacesAnswer, placeField } from "../schema/unit-answer"
import { readNaming } from "./give-name"
import { inviteAtGivenAddresses } from "./invite-named"
import { recordUnitAnswer } from "./unit-reply"
import { type Naming, openPlaces, writeNames } from "./write-names"

type Line = { readonly place: LinkPlace; readonly answer: PlaceAnswer; readonly naming: Naming | null }
type Working = Pick<Writing, "tx" | "actor" | "now">

/** The same refusal, tied to a box of the form. */
const refuseAt = (refusal: Refusal, field: keyof PlaceAnswer, id: string): Outcome<never> =>
  refuse({ ...refusal, input: placeField(field, id) })

const changesHolder = ({ text, substitute, reason, leave, withdraw }: PlaceAnswer): boolean =>
  Boolean(text || substitute || reason || leave || withdraw)

const ordersMeal = ({ diet, dish }: PlaceAnswer): boolean => diet !== "" || Object.keys(dish).length > 0

/** Whether the form offers all that is ordered. */
const isOffered = ({ meal }: LinkPlace, { dish }: PlaceAnswer): boolean =>
  meal !== undefined && Object.keys(dish).every((id) => meal.courses.some((course) => course.id === id))

/** Stores dishes and diets as the places' own answers. */
async function writeMeals(writing: Writing, lines: readonly Line[]): Promise<Outcome<null>> {
  if (lines.length === 0) return accept(null)
  for (const { place, naming, answer } of lines.filter((line) => line.answer.diet !== ""))
    await writeNeeds(writing, { id: place.id, name: naming?.person?.name ?? (place.name || place.unit) }, answer)
  const wanted = lines.map(({ answer: { id, dish } }) => ({
    id,
    answers: Object.fromEntries(Object.entries(dish).map(([questionId, optionId]) => [questionId, [optionId]])),
  }))
  const written = await writeAnswers(writing, wanted)
  return written.ok ? accept(null) : written
}

function readLine(actor: LinkHolder, place: LinkPlace, answer: PlaceAnswer): Outcome<Line> {
  const { id, was, text, reason, leave, withdraw } = answer
  const { mayName, mayAskLeave, mayWithdraw, standsInFor } = linkOptions(place)
  const isSubstitute = answer.substitute || reason !== ""
  if (was !== place.name && place.name !== "") return refuseAt({ code: "place_has_name", name: place.name }, "text", id)
  if (was !== place.name || (text && !mayName) || (leave && !mayAskLeave) || (withdraw && !mayWithdraw))
    return refuse({ code: "changed_meanwhile" })
  if (ordersMeal(answer) && !isOffered(place, answer)) return refuse({ code: "changed_meanwhile" })
  if (text && leave) return refuseAt({ code: "name_and_leave" }, "leave", id)
  if (!text && isSubstitute) return refuseAt({ code: "substitute_needs_name" }, "text", id)
  if (!text) return accept({ place, answer, naming: null })
  const naming = readNaming(actor, { participationId: id, text, replaces: was }, place.unit)
  if (!naming.ok) return refuseAt(naming.refusal, "text", id)
  // Whoever was asked for, and comes after all, stands in for nobody.
  const { person } = naming.value
  const standsIn = isSubstitute && person && person.name !== standsInFor
  return accept({ place, answer, naming: { ...naming.value, ...(standsIn && { inPlaceOf: standsInFor, reason }) } })
}

/** Asks for leave or takes it back. A new name ends the place's leave too, because somebody comes after all. */
async function writeLeave(
  working: Working,
  eventId: string,
  { place, answer, naming }: Line,
): Promise<Outcome<unknown>> {
  const { tx, actor, now } = working
  const { id, name, absence } = place
  if (answer.leave) return recordUnitAnswer(working, eventId, id, { answer: "LEAVE", reason: answer.leave })
  if (!absence) return accept(null)
  const ended = await endLeave(tx, actor, { eventId, participationId: id }, absence.id, now)
  if (!ended.ok || naming) return ended
  if (name !== "") return recordUnitAnswer(working, eventId, id, { answer: "ATTEND", reason: "" })
  return accept(await tx.unitReply.deleteMany({ where: { participationId: id } }))
}

/** `writeNames` says whom it refuses, which tells the place. */
function refuseNames(refusal: Refusal, lines: readonly Line[]): Outcome<never> {
  const isAboutHolder = refusal.code === "holder_has_records"
  const line = lines.findLast(({ place, naming }) => (isAboutHolder ? place : naming?.person)?.name === refusal.name)
  if (!line) return refuse(refusal)
  return refuseAt(
    isAboutHolder ? { code: "place_needs_organiser", name: line.place.name } : refusal,
    "text",
    line.place.id,
  )
}

/**
 * Takes the form of a unit's link: names, replacements, substitutes, leave and meals for all its places, all or nothing. A place whose boxes
 * are empty stays as it is. Refusals: not_allowed, called_off, replies_closed, places_empty, changed_meanwhile, and, with the box as
 * `input`, name_and_leave, substitute_needs_name, place_needs_organiser and those of `readNaming` and `writeNames`.
 */
export const answerForPlaces = (
  actor: LinkHolder,
  { eventId, places }: PlacesAnswer,
  now: Date,
): Promise<Outcome<null>> =>
  ledgerTransaction(async (tx): Promise<Outcome<null>> => {
    const locked = await lockEvent(tx, THE_PROGRAM, eventId)
    if (!locked.ok) return locked
    const own = await loadLinkPlaces(actor, eventId, now, tx)
    if (own.length === 0) return refuse({ code: "not_allowed" })
    if (await isCalledOff(eventId, tx)) return refuse({ code: "called_off" })
    if (await isPastReplies(eventId, null, now, tx)) return refuse({ code: "replies_closed" })
    const lines: Line[] = []
    for (const answer of places.filter((given) => changesHolder(given) || ordersMeal(given))) {
      const place = own.find(({ id }) => id === answer.id)
      const line = place ? readLine(actor, place, answer) : refuse({ code: "changed_meanwhile" })
      if (!line.ok) return line
      lines.push(line.value)
    }
    if (lines.length === 0) return refuse({ code: "places_empty" })
    for (const line of lines.filter(({ answer }) => changesHolder(answer))) {
      const written = await writeLeave({ tx, actor, now }, eventId, line)
      if (!written.ok) return refuseAt(written.refusal, "leave", line.place.id)
    }
    const names = lines.map(({ naming }) => naming).filter((naming) => naming !== null)
    const orders = lines.filter(({ answer }) => ordersMeal(answer))
    if (names.length + orders.length === 0) return accept(null)
    const writing = await openPlaces(tx, actor, eventId, now)
    if (!writing.ok) return writing
    if (names.length === 0) return writeMeals(writing.value, orders)
    const written = await writeNames(writing.value, names, true)
    if (!written.ok) return refuseNames(written.refusal, lines)
    await inviteAtGivenAddresses(writing.value, names)
    return writeMeals(writing.value, orders)
  })
