import { writeAudit } from "@/lib/core/audit/store"
import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { eventSettings } from "@/lib/core/events/schema"
import type { Person, Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { knownPerson } from "../queries/joinable"
import { pastMeetings } from "../queries/listing"
import { cleanValues, type ValueRefusal } from "../rules/clean"
import { needsFrom } from "../rules/needs"
import type { SubstituteValues } from "../schema/fields"
import { noteLastAddresses } from "./addresses"
import { endListing } from "./end-listing"
import { insertParticipation } from "./insert"
import { updatePersons } from "./update-persons"

const NOT_IN_DIRECTORY: Prisma.PersonWhereInput = {
  memberships: { none: {} },
  users: { none: {} },
  attendance: { none: {} },
  veteran: null,
  driver: null,
  keptFor: null,
}

/** The record that an undone approval left behind. It is used again, because erasure would miss a duplicate. */
const findFormerSubstitute = (
  tx: Tx,
  values: Pick<Person, "name" | "post" | "phone" | "email" | "unit">,
): Promise<Person | null> =>
  tx.person.findFirst({
    where: {
      ...values,
      ...NOT_IN_DIRECTORY,
      unit: { in: ["", values.unit] },
      sex: null,
      ethnicity: "",
      keptColumns: { equals: [] },
      participations: { none: {} },
    },
  })

/**
 * Puts a substitute on the event's list, in the group, category and party of the person they stand for. Somebody of this name
 * and phone who is on the list already is taken as they are. Returns the participation id. Callers have locked the event
 * and asked whether the actor may do it.
 */
export async function putSubstitute(
  tx: Tx,
  actor: Actor,
  participationId: string,
  substitute: SubstituteValues,
): Promise<Outcome<{ id: string }, ValueRefusal>> {
  const cleaned = cleanValues(substitute)
  if (!cleaned.ok) return cleaned
  const { name, post, phone, email = "", diet = "", accessNeeds = "" } = cleaned.value
  const represented = await tx.participation.findUniqueOrThrow({
    where: { id: participationId },
    select: {
      eventId: true,
      groupId: true,
      category: true,
      guestOfId: true,
      partnerId: true,
      person: { select: { name: true, unit: true } },
      event: { select: { settings: true } },
    },
  })
  const { eventId, groupId, category, guestOfId, person, event } = represented
  const { asksSubstituteDetails, substituteInheritsUnit } = ASSEMBLIES[eventSettings.parse(event.settings).eventType]
  const known = await knownPerson(tx, actor, eventId, { name, phone })
  const same = known ? { personId: known.id } : { standsForId: participationId, person: { name } }
  const listed = await tx.participation.findFirst({
    where: { eventId, ...same, tasksOnly: false },
    select: { id: true },
  })
  const { wheelchair, nearExit } = needsFrom(accessNeeds)
  const access = { accessNeeds, ...(wheelchair && { wheelchair }), ...(nearExit && { nearExit }) }
  if (listed && asksSubstituteDetails) {
    // A further request for the same substitute fills in what is missing.
    const own = { id: listed.id, standsForId: participationId }
    await tx.participation.updateMany({ where: { ...own, diet: "" }, data: { diet } })
    await tx.participation.updateMany({ where: { ...own, accessNeeds: "" }, data: access })
    const onlySubstitute = {
      participations: { some: own, every: { id: listed.id } },
      ...NOT_IN_DIRECTORY,
    }
    const unreached = await tx.person.findFirst({ where: { ...onlySubstitute, email: "" }, select: { id: true } })
    if (unreached) await updatePersons(tx, eventId, [{ personId: unreached.id, after: { email } }])
  }
  if (listed)
    await tx.participation.updateMany({
      where: { id: listed.id, listedUntil: { not: null } },
      data: { listedUntil: null },
    })
  if (listed) return accept(listed)
  // An attendee must not be able to redirect the mail of somebody in the directory, so another address makes another person.
  const hasOtherEmail = asksSubstituteDetails && email !== "" && email.toLowerCase() !== known?.email.toLowerCase()
  const data = { name, post, phone, email, unit: substituteInheritsUnit && post === "" ? person.unit : "" }
  const former = asksSubstituteDetails ? await findFormerSubstitute(tx, { ...data, unit: person.unit }) : null
  const { id: personId } = (hasOtherEmail ? null : known) ?? former ?? (await tx.person.create({ data }))
  const isNamedAsPartner = (await tx.participation.count({ where: { eventId, partnerId: participationId } })) > 0
  const { id } = await insertParticipation(tx, {
    eventId,
    personId,
    groupId,
    category,
    standsForId: participationId,
    guestOfId,
    partnerId: represented.partnerId ?? (isNamedAsPartner ? participationId : null),
    diet,
    ...access,
  })
  const subject = { kind: "participation", id, title: name }
  await writeAudit(tx, actor, {
    eventId,
    action: "people.substitute",
    subject,
    after: { name, post, represents: person.name },
  })
  return accept({ id })
}

/**
 * Takes a substitute off the list, with their seats, once they represent nobody any more. Somebody who was on the list
 * anyway stays. One who stood in until the other person returned keeps that past.
 */
export async function removeSubstitute(tx: Tx, id: string, now: Date): Promise<void> {
  const place = await tx.participation.findFirst({
    where: { id, standsForId: { not: null }, represents: { none: { endedAt: null } } },
    select: {
      eventId: true,
      represents: { where: { returnedAt: { not: null } }, select: { beginsAt: true, from: true } },
    },
  })
  if (!place) return
  const meetings = place.represents.length > 0 ? await pastMeetings(tx, place.eventId, now) : []
  const hasStoodIn = place.represents.some(({ beginsAt, from }) =>
    meetings.some(({ overAt }) => overAt > (beginsAt ?? from ?? new Date(0))),
  )
  await noteLastAddresses(tx, [id], now)
  if (hasStoodIn) await endListing(tx, place.eventId, [id], now)
  else await tx.participation.deleteMany({ where: { id } })
}
