import type { PlannedImport } from "@/lib/core/people/queries/import-preview"
import type { ImportPlan } from "@/lib/core/people/rules/import/plan"
import type { Tx } from "@/lib/platform/db"
import { type NewPhones, personsOfRows, withOfficePhones } from "../rules/office-phones"

/** An import into the directory or a body. */
export type PlannedWithPhones = PlannedImport & { newPhones: NewPhones }

/** Compares the office numbers of a plan with those stored in `tx`. */
export async function plannedOfficePhones(
  tx: Tx,
  plan: ImportPlan,
  readOnly: ReadonlySet<string>,
): Promise<{ plan: ImportPlan; newPhones: NewPhones }> {
  const persons = await tx.person.findMany({
    where: { id: { in: personsOfRows(plan).flatMap(({ personId }) => personId ?? []) } },
    select: { id: true, phone: true, otherPhones: true },
  })
  const stored = new Map(
    persons.map(({ id, phone, otherPhones }) => [id, [phone, ...otherPhones.map((other) => other.phone)]]),
  )
  return withOfficePhones(plan, stored, readOnly)
}
