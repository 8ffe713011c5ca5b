import type { z } from "zod"
import { recordHandOutOnce, writeAudit, writeAudits } from "@/lib/core/audit/store"
import { maySeePersonalData } from "@/lib/core/events/policy"
import { officeShares } from "@/lib/core/office/queries/settings"
import { personsNamed } from "@/lib/core/people/queries/joinable"
import { withUnitMeant } from "@/lib/core/people/queries/unit-names"
import { cleanValues } from "@/lib/core/people/rules/clean"
import type { DetailsEdit } from "@/lib/core/people/rules/former-posts"
import { personData } from "@/lib/core/people/store/person-data"
import { type ChangedDetails, tellOtherEvents } from "@/lib/core/people/store/shared-details"
import { updatePersons } from "@/lib/core/people/store/update-persons"
import type { Actor } from "@/lib/kernel/actor"
import { actorId } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Precondition, Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayOpenDirectory } from "../policy"
import { bodiesOf, memberRows } from "../queries/bodies"
import { personFor, readOnlyPersons } from "../queries/person"
import type { BodyHead } from "../schema/body"
import type { addPersonInput, PersonDetails, updatePersonInput } from "../schema/inputs"
import { insertBody, lockBody } from "./bodies"
import { dropMember, insertMembers } from "./members"
import { insertPerson } from "./new-person"
import { inDirectory } from "./open"
import { deleteUnusedPersons } from "./unused"

/** The list that a program's new people join when it names no body. The released API promises that, and programs end these memberships. */
export async function otherContacts(tx: Tx, actor: Actor): Promise<Outcome<BodyHead>> {
  const name = wordsFor(officeLocale(), "directory")("otherContacts")
  const known = (await bodiesOf(actor, tx)).find((body) => body.name === name)
  return known
    ? lockBody(tx, actor, known.id, "keep")
    : insertBody(tx, actor, { name, kind: "list", term: "", keeperIds: [actorId(actor)] })
}

/** Keeps people in the directory, with or without a body: for the office, or for the actor while the office does not share. */
export async function keepInDirectory(
  tx: Tx,
  actor: Actor,
  people: readonly { personId: string; name: string }[],
): Promise<void> {
  const keptFor = (await officeShares(tx)) ? "" : actorId(actor)
  const kept = await tx.$queryRaw<{ id: string }[]>`
    UPDATE "Person" SET "keptFor" = ${keptFor}
    WHERE id = ANY(${people.map(({ personId }) => personId)}) AND "keptFor" IS NULL RETURNING id`
  const ids = new Set(kept.map(({ id }) => id))
  const records = people
    .filter(({ personId }) => ids.has(personId))
    .map(({ personId, name }) => ({
      action: "directory.person_add",
      subject: { kind: "person", id: personId, title: name },
    }))
  await writeAudits(tx, actor, records)
}

/** The place of a member of whom nothing more is known. */
export const usualPlace = ({ kind }: BodyHead) =>
  ({ role: "", rank: null, category: kind === "staff" ? "STAFF" : "DEPUTY", delegation: "" }) as const

/** Enters a person, as a member of a body or into the directory alone. Refusals: as `lockBody` and `insertPerson`. */
export const addPerson = (actor: Actor, input: z.output<typeof addPersonInput>) =>
  inDirectory<Outcome<{ personId: string }>>(actor, async (tx) => {
    if (!mayOpenDirectory(actor)) return refuse({ code: "not_allowed" })
    const chosen = input.bodyId ? await lockBody(tx, actor, input.bodyId, "keep") : null
    const body = chosen ?? (input.unattended ? await otherContacts(tx, actor) : null)
    if (body && !body.ok) return body
    const person = await insertPerson(tx, actor, input)
    if (!person.ok) return person
    const { id: personId, name } = person.value
    if (!body) {
      await keepInDirectory(tx, actor, [{ personId, name }])
      return accept({ personId })
    }
    const member = { personId, name, ...usualPlace(body.value) }
    const added = await insertMembers(tx, actor, body.value, [member], { fromDay: input.fromDay, untilDay: null })
    return added.ok ? accept({ personId }) : added
  })

type DetailsChange = { personId: string; before: PersonDetails; change: Partial<PersonDetails> }

/** Changes persons' own details, and tells the events that use them. Callers check the right. */
export async function writeDetailsOfAll(
  tx: Tx,
  actor: Actor,
  changes: readonly DetailsChange[],
  edit?: DetailsEdit,
): Promise<void> {
  const changed: ChangedDetails[] = []
  for (const { personId, before, change } of changes) {
    const old = new Map(Object.entries(before))
    const differing = Object.entries(change).filter(([field, value]) => old.get(field) !== value)
    if (differing.length === 0) continue
    changed.push({
      personId,
      name: before.name,
      before: Object.fromEntries(differing.map(([field]) => [field, old.get(field) ?? null])),
      after: Object.fromEntries(differing),
    })
  }
  await updatePersons(tx, "", changed, edit)
  await tellOtherEvents(tx, actor, "", changed)
  const records = changed.map(({ personId, name, before, after }) => ({
    action: edit === "correction" ? "directory.person_correct" : "directory.person_update",
    subject: { kind: "person", id: personId, title: name },
    before,
    after,
  }))
  await writeAudits(tx, actor, records)
}

/** The same for one person. */
export const writeDetails = (
  tx: Tx,
  actor: Actor,
  personId: string,
  before: PersonDetails,
  change: Partial<PersonDetails>,
  edit?: DetailsEdit,
): Promise<void> => writeDetailsOfAll(tx, actor, [{ personId, before, change }], edit)

/** Refusals: no_such_person, details_elsewhere, name_empty, phone_wrong, and person_known when another has this name and phone. */
export const updatePerson = (actor: Actor, input: z.output<typeof updatePersonInput>, isCurrent?: Precondition) =>
  inDirectory<Outcome<null>>(actor, async (tx) => {
    const current = await isCurrent?.(tx)
    if (current && !current.ok) return current
    const person = await personFor(actor, input.personId, tx)
    if (!person) return refuse({ code: "no_such_person" })
    if ((await readOnlyPersons(tx, actor, [person.id])).size > 0)
      return refuse({ code: "details_elsewhere", name: person.name })
    const cleaned = cleanValues(await withUnitMeant(tx, personData(input)))
    if (!cleaned.ok) return cleaned
    const { name, phone } = cleaned.value
    const renamed = phone !== "" && (name !== person.name || phone !== person.phone)
    if (
      renamed &&
      (await personsNamed(tx, actor, [name])).some((other) => other.id !== person.id && other.phone === phone)
    )
      return refuse({ code: "person_known", name })
    await writeDetails(
      tx,
      actor,
      person.id,
      personData(person),
      cleaned.value,
      input.isCorrection ? "correction" : "change",
    )
    return accept(null)
  })

/** Deletes a person with their memberships. Refusals: no_such_person, and person_has_records when anything else needs them. */
export const deletePerson = (actor: Actor, personId: string) =>
  inDirectory<Outcome<null>>(actor, async (tx) => {
    const person = await personFor(actor, personId, tx)
    if (!person) return refuse({ code: "no_such_person" })
    if (
      person.keptFor === "" ||
      person.keptFor === actorId(actor) ||
      (person.keptFor && maySeePersonalData(actor, null))
    ) {
      await tx.person.update({ where: { id: personId }, data: { keptFor: null } })
      await deleteUnusedPersons(tx, [personId])
      await writeAudit(tx, actor, {
        action: "directory.person_remove",
        subject: { kind: "person", id: personId, title: person.name },
      })
    }
    for (const { id: bodyId } of await bodiesOf(actor, tx, true)) {
      const members = await memberRows(tx, { bodyId, personId })
      if (members.length === 0) continue
      const body = await lockBody(tx, actor, bodyId, "keep")
      if (!body.ok) return body
      for (const member of members) await dropMember(tx, actor, body.value, member)
    }
    return (await tx.person.count({ where: { id: personId } })) > 0
      ? refuse({ code: "person_has_records" })
      : accept(null)
  })

/** Records that the actor has seen a person's whole phone number, where the office masks numbers in lists. */
export const recordLookAtPhone = (actor: Actor, personId: string, name: string, now: Date): Promise<void> =>
  recordHandOutOnce(
    actor,
    {
      action: "people.reveal",
      subject: { kind: "person", id: personId, title: name },
      people: [personId],
      version: null,
    },
    now,
  )
