import { writeAudits } from "@/lib/core/audit/store"
import type { ParsedRow } from "@/lib/core/people/rules/import/row"
import { inParts } from "@/lib/core/people/store/in-parts"
import type { Actor } from "@/lib/kernel/actor"
import { rowKey } from "@/lib/kernel/sheets/import"
import type { Tx } from "@/lib/platform/db"
import type { NewPhones } from "../rules/office-phones"

/** Stores the office numbers of imported rows as further numbers of their persons. */
export async function writeOfficePhones(
  tx: Tx,
  actor: Actor,
  people: readonly { row: ParsedRow; personId: string }[],
  newPhones: NewPhones,
): Promise<void> {
  for (const part of inParts(people.filter(({ row }) => newPhones.has(rowKey(row))))) {
    const data = part.flatMap(({ row, personId }) =>
      (newPhones.get(rowKey(row)) ?? []).map((phone) => ({ personId, phone })),
    )
    await tx.otherPhone.createMany({ data, skipDuplicates: true })
    const records = part.map(({ row, personId }) => ({
      action: "directory.other_phone_add",
      subject: { kind: "person", id: personId, title: row.values.name },
    }))
    await writeAudits(tx, actor, records)
  }
}
