import { writeAudit } from "@/lib/core/audit/store"
import { maySeeShared } from "@/lib/core/events/policy"
import { matchUnit } from "@/lib/core/names/rules/unit-names"
import { officeShares } from "@/lib/core/office/queries/settings"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import type { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { personsNamed } from "../queries/joinable"
import { loadUnitNames } from "../queries/placeholders"
import { unitMeant } from "../queries/unit-names"
import { expandUnit, type PlaceRequest, type UnitContact } from "../rules/import/placeholder-text"
import type { ParticipantInput } from "../schema"
import { insertParticipation } from "./insert"
import { participationData } from "./person-data"

export type AmbiguousUnit = { readonly code: "unit_ambiguous"; readonly name: string; readonly units: string }
type Address = Pick<UnitContact, "phone" | "email">
const NO_ADDRESS: Address = { phone: "", email: "" }

/**
 * Makes a named contact the unit's liaison, unless it has one. Otherwise returns the address, which the placeholder keeps for this
 * event alone: a liaison also gets the unit's other business, and is replaced only in the directory.
 */
export async function saveUnitContact(tx: Tx, actor: Actor, name: string, contact: UnitContact): Promise<Address> {
  const address = pick(contact, ["phone", "email"])
  if (contact.name === "" || !maySeeShared(actor)) return address
  const unit = await tx.unit.findUnique({ where: { name }, include: { liaison: true } })
  const addressBeside = (person: Address): Address =>
    isSame(pick(person, ["phone", "email"]), address) ? NO_ADDRESS : address
  if (unit?.liaison) return addressBeside(unit.liaison)
  const exists = unit !== null || (await tx.person.count({ where: { unit: name, isPlaceholder: false } })) > 0
  if (exists && !(await loadUnitNames(tx, actor)).includes(name)) return address
  return unnoted(tx, async () => {
    const keptFor = (await officeShares(tx)) ? "" : actorId(actor)
    const liaison =
      (await personsNamed(tx, actor, [contact.name])).find((person) => person.unit === name) ??
      (await tx.person.create({ data: { ...contact, unit: name, keptFor } }))
    const update = { liaisonId: liaison.id }
    const { id } = await tx.unit.upsert({ where: { name }, create: { name, ...update }, update })
    await writeAudit(tx, actor, {
      action: "directory.unit_save",
      subject: { kind: "unit", id, title: name },
      before: { liaison: "" },
      after: { liaison: liaison.name },
    })
    return addressBeside(liaison)
  })
}

/** Adds one place for a unit to a draft that the caller has opened. Returns its participation id. */
export async function addPlaceholder(
  tx: Tx,
  actor: Actor,
  { unit, post, contact }: Pick<PlaceRequest, "unit" | "post" | "contact">,
  place: Omit<Prisma.ParticipationCreateManyInput, "personId">,
): Promise<string> {
  const address = await saveUnitContact(tx, actor, unit, contact)
  const person = await tx.person.create({ data: { name: unit, unit, post, ...address, isPlaceholder: true } })
  const { id } = await insertParticipation(tx, { ...place, personId: person.id })
  const subject = { kind: "participation", id, title: unit }
  await writeAudit(tx, actor, { eventId: place.eventId, action: "people.create", subject, after: { unit, post } })
  return id
}

/** Adds the places that the form of one person asks for. Returns their ids: none if no unit fits 各乡镇. Refuses a short name of several units. */
export async function addRequestedPlaces(
  tx: Tx,
  actor: Actor,
  request: PlaceRequest,
  values: ParticipantInput & { eventId: string },
): Promise<Outcome<string[], AmbiguousUnit>> {
  const typed = await unitMeant(tx, request.unit)
  const units = await loadUnitNames(tx, actor)
  const { sure } = matchUnit(typed, units)
  if (sure.length > 1) return refuse({ code: "unit_ambiguous", name: typed, units: listed(sure, "zh-CN") })
  const { eventId } = values
  const { name, phone, email } = request.contact
  const wanted = {
    post: request.post || values.post,
    contact: { name, phone: phone || values.phone, email: email || values.email },
  }
  const place = {
    ...participationData(values),
    eventId,
    groupId: values.groupId || null,
    remark: values.remark || request.remark,
  }
  const ids: string[] = []
  for (const unit of expandUnit(sure[0] ?? typed, units, request.except))
    for (let at = 0; at < request.count; at++)
      ids.push(
        await addPlaceholder(tx, actor, { ...wanted, unit }, { ...place, rank: ids.length === 0 ? place.rank : null }),
      )
  return accept(ids)
}
