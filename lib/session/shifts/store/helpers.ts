import type { z } from "zod"
import { type AuditRecord, writeAudit, writeAudits } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { cleanValues } from "@/lib/core/people/rules/clean"
import { updatePersons } from "@/lib/core/people/store/update-persons"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { OwnerContact } from "@/lib/session/tasks/rules/line-new-name"
import { unlistedId } from "@/lib/session/tasks/schema/choices"
import { resolveOwner } from "@/lib/session/tasks/store/owners"
import { loadHelperIds, loadOtherStaffIds, onlyHelpingIn } from "../queries/rota"
import { hasHolder } from "../rules/conflicts"
import { type HelperLine, readHelperLines } from "../rules/helper-lines"
import { type addHelpersInput, type helperContactInput, type helperInput, ROTA_LIMITS } from "../schema"
import { resolveHelper, writeHolders } from "./holders"
import { offerOpenShifts } from "./sign-up"
import { planRota, type RotaChange } from "./write"

export type Counted = Promise<Outcome<RotaChange<{ count: number }>>>

/** The audit records of one action for these people of the event. Another's id gives none. */
export async function recordsAbout(
  { tx, event }: Writing,
  action: string,
  ids: readonly string[],
): Promise<AuditRecord[]> {
  const places = await tx.participation.findMany({
    where: { eventId: event.id, id: { in: [...ids] } },
    select: { id: true, person: { select: { name: true } } },
  })
  return places.map(({ id, person }) => ({
    eventId: event.id,
    action,
    subject: { kind: "participation", id, title: person.name },
  }))
}

/** Refuses helper_details_elsewhere for somebody whom a list or the directory keeps. */
async function writeContact(
  { tx, actor, event }: Writing,
  id: string,
  contact: OwnerContact,
): Promise<Outcome<object>> {
  const place = await tx.participation.findFirst({ where: { id, eventId: event.id }, include: { person: true } })
  if (!place) return refuse({ code: "no_such_person" })
  const { person, personId } = place
  if ((await tx.participation.count({ where: { id, ...onlyHelpingIn(event.id) } })) === 0)
    return refuse({ code: "helper_details_elsewhere", name: person.name })
  const cleaned = cleanValues(contact)
  if (!cleaned.ok) return cleaned
  await updatePersons(tx, event.id, [{ personId, after: cleaned.value }])
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "shift.helper_contact",
    subject: { kind: "participation", id, title: person.name },
    before: { email: person.email, phone: person.phone },
    after: cleaned.value,
  })
  return accept({})
}

/** Corrects the address and number of somebody who was entered as a helper. */
export const saveHelperContact = (
  actor: Actor,
  { eventId, participationId, ...contact }: z.output<typeof helperContactInput>,
  now: Date,
): Promise<Outcome<object>> =>
  planRota(actor, eventId, now, (writing) => writeContact(writing, participationId, contact))

/** A line means the event's person of that name, unless a detail contradicts. Anybody else gets an entry for work only. */
async function resolveLines(writing: Writing, lines: readonly HelperLine[]): Promise<Outcome<string[]>> {
  const { tx, actor, event } = writing
  if (lines.length === 0) return accept([])
  const places = await tx.participation.findMany({
    where: { eventId: event.id, listedUntil: null, person: { isPlaceholder: false } },
    select: { id: true, person: { select: { name: true, email: true, phone: true } } },
  })
  const byName = groupedBy(places, ({ person }) => nameKey(person.name))
  const ids: string[] = []
  for (const { line, ...given } of lines) {
    const unclear = refuse({ code: "helper_line_unclear", line, text: given.name })
    const cleaned = cleanValues({ ...given, unit: "" })
    if (!cleaned.ok) return unclear
    const { name, email, phone } = cleaned.value
    const agrees = (known: string, typed: string): boolean =>
      !known || !typed || known.toLowerCase() === typed.toLowerCase()
    const [place, namesake] = (byName.get(nameKey(name)) ?? []).filter(
      ({ person }) => agrees(person.email, email) && agrees(person.phone, phone),
    )
    if (namesake) return refuse({ code: "helper_has_namesake", line, name })
    if (place && ((email && !place.person.email) || (phone && !place.person.phone))) {
      const contact = { email: place.person.email || email, phone: place.person.phone || phone }
      const written = await writeContact(writing, place.id, contact)
      if (!written.ok) return written
    }
    const id = place
      ? accept(place.id)
      : await resolveOwner(tx, actor, event.id, unlistedId("new", name), { email, phone })
    if (!id.ok) return id
    ids.push(id.value)
  }
  return accept(ids)
}

/** Chooses people with whom gaps may be filled. Refusals: helper_line_unclear, helper_has_namesake, too_many_records. */
export const addHelpers = (
  actor: Actor,
  { eventId, personIds, lines, allStaff }: z.output<typeof addHelpersInput>,
  now: Date,
): Counted =>
  planRota(actor, eventId, now, async (writing, { isSent, allowsSignUp }) => {
    const { tx } = writing
    const read = readHelperLines(lines)
    if (!read.ok) return read
    const tooMany = refuse({ code: "too_many_records", most: ROTA_LIMITS.helpers })
    if (read.value.length > ROTA_LIMITS.helpers) return tooMany
    const chosen = await resolveLines(writing, read.value)
    if (!chosen.ok) return chosen
    for (const personId of personIds) {
      const id = await resolveHelper(writing, personId)
      if (!id.ok) return id
      chosen.value.push(id.value)
    }
    if (allStaff) chosen.value.push(...(await loadOtherStaffIds(eventId, tx)))
    const known = await loadHelperIds(eventId, tx)
    const ids = [...new Set(chosen.value)].filter((id) => !known.includes(id))
    if (known.length + ids.length > ROTA_LIMITS.helpers) return tooMany
    await tx.shiftHelper.createMany({ data: ids.map((participationId) => ({ participationId })), skipDuplicates: true })
    await writeAudits(tx, actor, await recordsAbout(writing, "shift.add_helper", ids))
    if (isSent && allowsSignUp) await offerOpenShifts(writing, ids)
    return accept({ count: ids.length })
  })

/** Takes somebody off the helpers and off all shifts that are not over. `count`: those shifts. */
export const removeHelper = (
  actor: Actor,
  { eventId, participationId }: z.output<typeof helperInput>,
  now: Date,
): Counted =>
  planRota(actor, eventId, now, async (writing, { shifts }) => {
    const [record] = await recordsAbout(writing, "shift.remove_helper", [participationId])
    if (!record) return refuse({ code: "no_such_person" })
    const own = shifts.filter((shift) => shift.to > toMinutes(now) && hasHolder(shift, participationId))
    await writeHolders(writing, "shift.unassign", { remove: own.map((shift) => ({ shift, participationId })) })
    await writing.tx.shiftHelper.deleteMany({ where: { participationId } })
    await writeAudit(writing.tx, actor, record)
    return accept({ count: own.length })
  })
