import { writeAudits } from "@/lib/core/audit/store"
import { PERSON_FIELDS } from "@/lib/core/people/schema/fields"
import { inParts } from "@/lib/core/people/store/in-parts"
import { personData } from "@/lib/core/people/store/person-data"
import { writePersons } from "@/lib/core/people/store/write-import"
import type { Actor } from "@/lib/kernel/actor"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import type { DirectoryWrite } from "../rules/import-plan"
import { writeDetailsOfAll } from "./people"

type Written = DirectoryWrite & { readonly personId: string }

/** Writes the persons of a list with their further numbers and kept columns. Returns those who were not on it. */
export async function writeImportedPersons(
  tx: Tx,
  actor: Actor,
  writes: readonly DirectoryWrite[],
): Promise<Written[]> {
  const added = await writePersons(
    tx,
    actor,
    "",
    writes.filter(({ listed }) => !listed),
  )
  const members = writes.flatMap(({ listed, ...write }) =>
    listed ? [{ ...write, listed, personId: listed.personId }] : [],
  )
  const details = members.map(({ personId, listed, values, changes }) => {
    const own = PERSON_FIELDS.filter((field) => changes.some((change) => change.field === field))
    return { personId, before: personData(listed), change: pick(values, own) }
  })
  await writeDetailsOfAll(tx, actor, details)
  const all: Written[] = [...added, ...members]
  for (const part of inParts(all.filter(({ phones }) => phones.length > 0))) {
    const data = part.flatMap(({ personId, phones }) => phones.map((phone) => ({ personId, phone })))
    await tx.otherPhone.createMany({ data, skipDuplicates: true })
    const records = part.map(({ personId, values }) => ({
      action: "directory.other_phone_add",
      subject: { kind: "person", id: personId, title: values.name },
    }))
    await writeAudits(tx, actor, records)
  }
  const kept = all.filter(({ keptColumns }) => keptColumns).map((write) => pick(write, ["personId", "keptColumns"]))
  await tx.$executeRaw`
    UPDATE "Person" person SET "keptColumns" = given."keptColumns"
    FROM jsonb_to_recordset(${JSON.stringify(kept)}::jsonb) AS given("personId" text, "keptColumns" jsonb) WHERE person.id = given."personId"`
  return added
}
