import type { z } from "zod"
import { enlistPersons } from "@/lib/core/directory/store/enlist"
import { isSlipFor } from "@/lib/core/names/rules/look-alike"
import type { PersonValues } from "@/lib/core/people/schema"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { addParticipant, patchParticipant } from "@/lib/core/people/store/edit"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { lodgeGuest } from "@/lib/logistics/lodging/store/guest"
import { readPeopleAside } from "../queries/pasted-people"
import { MOST_VISIT_PEOPLE, SIDES, type Side } from "../schema"
import type { addPeopleInput, editGuestInput, visitPersonInput } from "../schema/inputs"
import { takeOffVisit } from "./leavers"
import { refitRides } from "./logistics"
import { inVisit, type OpenVisit } from "./open"
import { setAttendees } from "./programme"
import { dropMarks } from "./roll-call"

/** Enters somebody as a new person, last on the list or `at` that number. A guest is never taken for a person of the directory who has the same name and phone. */
async function enter(open: OpenVisit, side: Side, person: PersonValues, at?: number): Promise<Outcome<string>> {
  const { tx, actor, event, visit } = open
  const { groupName, phone, ...values } = person
  const eventId = event.id
  const unit = values.unit || groupName || (side === "guest" ? visit.unit : "")
  const twin = await tx.participation.count({
    where: { eventId, person: { name: values.name, unit, post: values.post } },
  })
  if (twin > 0) return refuse({ code: "visit_person_listed", name: values.name, input: "names" })
  const last = await tx.participation.aggregate({ where: { eventId }, _max: { listNumber: true } })
  const listNumber = at ?? (last._max.listNumber ?? 0) + 1
  const place = { eventId, category: SIDES[side], groupId: "", listNumber }
  const added = await addParticipant(tx, actor, { ...values, ...place, unit, phone: "" })
  if (!added.ok) return added
  const { id } = added.value
  const completed = phone ? await patchParticipant(tx, actor, { eventId, id, patch: { phone } }) : added
  return completed.ok ? accept(id) : completed
}

/** Adds people of the directory, or pasted ones. Refusals: visit_nobody_named, visit_line_unreadable, visit_words_unplaced, visit_person_listed. */
export const addVisitPeople = (actor: UserActor, input: z.output<typeof addPeopleInput>, now: Date) =>
  inVisit(actor, input.eventId, now, async (open) => {
    const { tx, visit } = open
    const { eventId, side, personIds } = input
    const visiting: Side = visit.kind === "reception" ? "guest" : "deputy"
    if ((side !== "host" && side !== visiting) || (side === "guest" && personIds.length > 0))
      return refuse({ code: "bad_input", fields: ["side"] })
    const typed = await readPeopleAside(input.names)
    if (!typed.ok) return typed
    const listed = [...visit.visitors, ...visit.hosts]
    const count = typed.value.length + personIds.length
    if (count === 0) return refuse({ code: "visit_nobody_named", input: "names" })
    if (listed.length + count > MOST_VISIT_PEOPLE) return refuse({ code: "too_many_records", most: MOST_VISIT_PEOPLE })
    const again = listed.find(({ personId }) => personIds.includes(personId))
    if (again) return refuse({ code: "visit_person_listed", name: again.name })
    const people = personIds.map((personId) => ({ personId, category: SIDES[side] }))
    const enlisted = await enlistPersons(tx, actor, { eventId, people })
    if (!enlisted.ok) return enlisted
    const ids = [...enlisted.value.ids.values()]
    for (const person of typed.value) {
      const entered = await enter(open, side, person)
      if (!entered.ok) return entered
      ids.push(entered.value)
    }
    // Only so many hosts may sit at table, so they are chosen there one by one.
    const joined =
      side !== "guest" && input.everywhere ? visit.stops.filter(({ meal }) => !meal || side === "deputy") : []
    for (const stop of joined) await setAttendees(tx, stop.id, [...stop.attendees.map(({ id }) => id), ...ids])
    if (side === "guest") return refitRides(open, visit.visitors.length + ids.length)
    if (!input.everywhere) return accept(null)
    const added = await tx.participation.findMany({ where: { id: { in: ids } }, orderBy: { id: "asc" } })
    return refitRides(open, visit.visitors.length, { joining: added.map(({ personId }) => personId) })
  })

/** A guest of a reception, and their bed. */
const guestOf = ({ visit }: OpenVisit, id: string) => ({
  guest: visit.kind === "reception" ? visit.visitors.find((person) => person.id === id) : undefined,
  stay: visit.stays.findLast(({ participationId }) => participationId === id),
})

/** Corrects a guest's details. Refusals: visit_other_guest for a name that is no slip for theirs, visit_guest_lodged. */
export const editGuest = (actor: UserActor, input: z.output<typeof editGuestInput>, now: Date) =>
  inVisit(actor, input.eventId, now, async (open) => {
    const { eventId, participationId: id, name, unit, post } = input
    const sex = input.sex || null
    const { guest, stay } = guestOf(open, id)
    if (!guest) return refuse({ code: "no_such_person" })
    if (!isSlipFor(name, guest.name)) return refuse({ code: "visit_other_guest", name: guest.name, input: "name" })
    if (stay?.sharesAs && stay.sharesAs !== sex) return refuse({ code: "visit_guest_lodged", input: "sex" })
    return patchParticipant(open.tx, actor, { eventId, id, patch: { name, unit, post, sex } })
  })

/**
 * 更换: a new person takes a guest's place on the list and in the cars, and the guest is taken off the visit. The bed passes only
 * to somebody of the same sex.
 */
export const replaceGuest = (actor: UserActor, input: z.output<typeof editGuestInput>, now: Date) =>
  inVisit(actor, input.eventId, now, async (open) => {
    const { participationId: id, name, unit, post } = input
    const sex = input.sex || null
    const { guest, stay } = guestOf(open, id)
    if (!guest) return refuse({ code: "no_such_person" })
    const { listNumber } = await open.tx.participation.findUniqueOrThrow({
      where: { id },
      select: { listNumber: true },
    })
    const removed = await takeOffVisit(open, guest)
    if (!removed.ok) return removed
    const entered = await enter(open, "guest", { ...BLANK_PERSON, groupName: "", name, unit, post, sex }, listNumber)
    if (!entered.ok || !stay || sex !== guest.sex) return entered
    return lodgeGuest(open, {
      ...pick(stay, ["arrivesOn", "leavesOn"]),
      ...pick(stay.room, ["beds", "priceFen"]),
      participationId: entered.value,
      hotel: stay.hotel.name,
      room: stay.room.number,
      single: stay.sharesAs === null,
    })
  })

/** Takes somebody off the visit, with their part in the programme, their seat in a car, their marks and their bed. They are told, and a guest's details are then deleted. */
export const removeVisitPerson = (
  actor: UserActor,
  { eventId, participationId }: z.output<typeof visitPersonInput>,
  now: Date,
) =>
  inVisit(actor, eventId, now, async (open) => {
    const { visitors, hosts } = open.visit
    const person = [...visitors, ...hosts].find(({ id }) => id === participationId)
    if (!person) return refuse({ code: "no_such_person" })
    const refitted = await refitRides(open, visitors.filter((other) => other !== person).length, {
      without: person.personId,
    })
    if (!refitted.ok) return refitted
    await dropMarks(open.tx, eventId, participationId)
    return takeOffVisit(open, person)
  })
