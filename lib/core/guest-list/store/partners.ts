import { type AuditRecord, writeAudits } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { inParts } from "@/lib/core/people/store/in-parts"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { loadAttendees } from "../queries/attendees"
import { findPartners, spellingKey } from "../rules/partners"
import type { Attendee } from "../schema"

/** `id` names `partnerId`, if given, and is no longer the partner of `formerIds`. `isNew`: they were added in this transaction. */
export type PartnerChange = {
  readonly id: string
  readonly partnerId?: string | undefined
  readonly formerIds: readonly string[]
  readonly isNew?: boolean
}

/** The one writer of partners. `people`: everybody on the list. Returns how many people's partners differ. The caller has locked the event. */
export async function writePartners(
  { tx, actor, event }: Writing,
  people: readonly Attendee[],
  changes: readonly PartnerChange[],
): Promise<number> {
  const links = new Map(people.map(({ id, partnerId }) => [id, partnerId]))
  for (const { id, formerIds } of changes)
    for (const formerId of formerIds) {
      if (links.get(id) === formerId) links.set(id, null)
      if (links.get(formerId) === id) links.set(formerId, null)
    }
  for (const { id, partnerId } of changes) if (partnerId && links.has(partnerId)) links.set(id, partnerId)
  const after = people.map((person) => ({ ...person, partnerId: links.get(person.id) ?? null }))
  const written = after.filter(({ partnerId }, at) => partnerId !== people[at]?.partnerId)
  await tx.$executeRaw`
    UPDATE "Participation" place SET "partnerId" = nullif(link.partner, '')
    FROM unnest(${written.map(({ id }) => id)}::text[], ${written.map(({ partnerId }) => partnerId ?? "")}::text[]) link(id, partner)
    WHERE place.id = link.id`
  const label = wordsFor(officeLocale(), "guestList")("columns.partner")
  const partnersBefore = findPartners(people)
  const partnersAfter = findPartners(after)
  const idsOf = (partners: readonly Attendee[]): string => String(partners.map(({ id }) => id).sort())
  const side = (partners: readonly Attendee[]) => ({
    answers: { [label]: partners.map(({ name }) => name).join("; ") },
  })
  // An import has its own entry, which counts the people whom it adds.
  const added = new Set(changes.filter(({ isNew }) => isNew).map(({ id }) => id))
  const records = people
    .filter(({ id }) => !added.has(id) && idsOf(partnersBefore(id)) !== idsOf(partnersAfter(id)))
    .map(
      ({ id, name }): AuditRecord => ({
        eventId: event.id,
        action: "people.answer",
        subject: { kind: "participation", id, title: name },
        before: side(partnersBefore(id)),
        after: side(partnersAfter(id)),
      }),
    )
  for (const part of inParts(records)) await writeAudits(tx, actor, part)
  return records.length
}

export type PartnerRefusal = { readonly code: "no_such_person" | "partner_unclear" }

/** Makes two people each other's only partner. `given`: the other's id or name; "" = nobody. */
export async function setPartner(
  writing: Writing,
  ids: readonly string[],
  given: string,
): Promise<Outcome<{ changed: number }, PartnerRefusal>> {
  const people = await loadAttendees(writing.tx, writing.event.id)
  const listed = new Set(people.map(({ id }) => id))
  if (ids.some((id) => !listed.has(id))) return refuse({ code: "no_such_person" })
  const partnersOf = findPartners(people)
  const change = (id: string, partnerId?: string): PartnerChange => ({
    id,
    partnerId,
    formerIds: partnersOf(id).map((former) => former.id),
  })
  const save = async (changes: readonly PartnerChange[]) =>
    accept({ changed: await writePartners(writing, people, changes) })
  if (given === "") return save(ids.map((id) => change(id)))
  const key = spellingKey(given)
  const [own, ...others] = ids
  const [partner, ...namesakes] = people.filter(
    ({ id, name }) => id !== own && (id === given || spellingKey(name) === key),
  )
  if (!own || !partner || others.length + namesakes.length > 0) return refuse({ code: "partner_unclear" })
  return save([change(own, partner.id), change(partner.id, own)])
}
