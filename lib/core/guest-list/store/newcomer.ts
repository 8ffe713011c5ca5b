import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { needsFrom, storedDiet } from "@/lib/core/people/rules/needs"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { insertParticipation } from "@/lib/core/people/store/insert"
import { filledFields, recordOrigins, sourceOf } from "@/lib/core/people/store/origins"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Newcomer, Wanted } from "../schema"
import { type WriteRefusal, writeAnswers } from "./write"

type Needs = { readonly diet?: string; readonly accessNeeds?: string }

/**
 * Adds a new person with their answers, and returns their participation's id. What they say about themselves is not verified, so they
 * are never matched with the directory. The caller has cleaned the values, checked permissions, locked the event and raised its revision.
 */
export async function addNewcomer(
  writing: Writing,
  { name, unit, email, phone, diet = "", accessNeeds = "" }: Newcomer & Needs,
  wanted: Omit<Wanted, "id">,
  source = sourceOf(writing.actor),
): Promise<Outcome<string, WriteRefusal>> {
  const { tx, actor, event, now } = writing
  const person = await tx.person.create({ data: { name, unit, email, phone } })
  const { wheelchair, nearExit } = needsFrom(accessNeeds)
  const { id } = await insertParticipation(tx, {
    eventId: event.id,
    personId: person.id,
    category: BLANK_PERSON.category,
    diet: storedDiet(diet),
    accessNeeds,
    wheelchair,
    nearExit,
  })
  await recordOrigins(tx, filledFields(id, { diet, accessNeeds }), source, now)
  const subject = { kind: "participation", id, title: name }
  await writeAudit(tx, actor, { eventId: event.id, action: "people.create", subject, after: { name, unit } })
  const written = await writeAnswers(writing, [{ ...wanted, id, isNew: true }], source)
  return written.ok ? accept(id) : written
}
