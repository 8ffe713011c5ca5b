import type { ImportPlan } from "@/lib/core/people/rules/import/plan"
import type { FileNote } from "@/lib/kernel/file-note"
import { type FieldChange, rowKey } from "@/lib/kernel/sheets/import"
import { withFurtherChanges } from "./further-changes"

/** Whether a file's 序号 puts its people in one order. It does not where it begins anew with each delegation or sheet. */
export function isNumbered({ create, said }: ImportPlan): boolean {
  const rows = [...create, ...said].map(({ row }) => row)
  const numbers = new Set(rows.map(({ values }) => values.listNumber))
  return rows.some(({ cells }) => cells.listNumber) && numbers.size === rows.length
}

type NumberedMember = { id: string; listNumber: number | null }

/** Whether a file's 序号 replaces that of the members. It must have them all: the numbers of a supplement begin at 1 again. */
export function renumbersAll(plan: ImportPlan, members: readonly NumberedMember[]): boolean {
  const inFile = new Set(plan.said.map(({ person }) => person.id))
  return isNumbered(plan) && members.every(({ id }) => inFile.has(id))
}

/** Shows another 序号 of a member as a change, or says that the file's numbers are not taken. */
export function withListNumbers(
  plan: ImportPlan,
  members: readonly NumberedMember[],
): { plan: ImportPlan; notes: FileNote[] } {
  const stored = new Map(members.map(({ id, listNumber }) => [id, listNumber]))
  const differing = plan.said.filter(({ person, row }) => stored.get(person.id) !== row.values.listNumber)
  if (!renumbersAll(plan, members)) {
    const isLeftOut = isNumbered(plan) && differing.length > 0
    return { plan, notes: isLeftOut ? [{ code: "list_numbers_kept" }] : [] }
  }
  const changes = differing.map(({ person, row }): [string, FieldChange] => [
    rowKey(row),
    { field: "listNumber", from: String(stored.get(person.id) ?? ""), to: String(row.values.listNumber) },
  ])
  return { plan: withFurtherChanges(plan, new Map(changes)), notes: [] }
}
