import { unusedPersons } from "@/lib/core/events/store/unused-persons"
import type { Tx } from "@/lib/platform/db"
import { isUnitInUse } from "../queries/references"

/** Deletes those of these persons whom nothing needs any more. */
export async function deleteUnusedPersons(tx: Tx, personIds: readonly string[]): Promise<void> {
  const unused = await unusedPersons(tx, personIds)
  await tx.person.deleteMany({ where: { id: { in: unused.map(({ id }) => id) } } })
}

/** Deletes a unit that was only taken from its people, once it has none: its name may tell of somebody who was erased. */
export async function forgetUnusedUnit(tx: Tx, name: string): Promise<void> {
  if ((await tx.person.count({ where: { unit: name } })) === 0 && !(await isUnitInUse(tx, name)))
    await tx.unit.deleteMany({ where: { name, enteredById: "" } })
}
