import { type AuditRecord, writeAudits } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { inParts } from "@/lib/core/people/store/in-parts"
import { recordOrigins, sourceOf } from "@/lib/core/people/store/origins"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { loadAttendees } from "../queries/attendees"
import { findPartners, type PartnerChange, relink, spellingKey } from "../rules/partners"
import type { Attendee } from "../schema"

/** The one writer of partners. `people`: everybody on the list. `added`: the ids of those who are new in this transaction. Returns how many people's partners differ. The caller has locked the event. */
export async function writePartners(
  { tx, actor, event, now }: Writing,
  people: readonly Attendee[],
  changes: readonly PartnerChange[],
  added: ReadonlySet<string> = new Set(),
  source = sourceOf(actor),
): Promise<number> {
  const after = relink(people, changes)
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
  const changed = people.filter(({ id }) => idsOf(partnersBefore(id)) !== idsOf(partnersAfter(id)))
  const given = changed.map(({ id }) => ({ id, key: "partner" }))
  await recordOrigins(tx, given, source, now)
  // An import has its own entry, which counts the people whom it adds.
  const records = changed
    .filter(({ id }) => !added.has(id))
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

/** The others on the list whom an id or a name may mean. Of namesakes, a present partner is meant. */
export function findMeant(people: readonly Attendee[], ownId: string, given: string): Attendee[] {
  const key = spellingKey(given)
  const named = people.filter(({ id, name }) => id !== ownId && (id === given || (key && spellingKey(name) === key)))
  const partners = named.length > 1 ? findPartners(people)(ownId).filter((other) => named.includes(other)) : []
  return partners.length > 0 ? partners : named
}

/** Makes these people somebody's only partners. `given`: an id, or names parted by semicolons; "" = nobody. */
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
  const [own = "", ...others] = ids
  // A picker shows one partner, and saving that one again keeps the others.
  if (others.length === 0 && partnersOf(own).some(({ id }) => id === given)) return accept({ changed: 0 })
  const meant = given
    .split(/[;；、]/)
    .filter((name) => name.trim() !== "")
    .map((name) => findMeant(people, own, name.trim()))
  const isClear = (found: readonly Attendee[]): boolean =>
    found.length === 1 || (found.length > 1 && found.every((other) => partnersOf(own).includes(other)))
  if (others.length > 0 || !meant.every(isClear)) return refuse({ code: "partner_unclear" })
  return save(meant.flat().flatMap(({ id }) => [change(own, id), change(id, own)]))
}
