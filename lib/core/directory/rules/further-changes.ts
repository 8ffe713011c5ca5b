import type { ImportPlan } from "@/lib/core/people/rules/import/plan"
import { type FieldChange, type PreviewRow, rowKey } from "@/lib/kernel/sheets/import"

/** Shows changes in the preview that are no fields of a list of people. `changesOf`: by `rowKey`. */
export function withFurtherChanges(plan: ImportPlan, changesOf: ReadonlyMap<string, FieldChange>): ImportPlan {
  const rows = plan.rows.map((row): PreviewRow => {
    const change = changesOf.get(rowKey(row))
    if (!change || (row.status !== "unchanged" && row.status !== "update")) return row
    return { ...row, status: "update", changes: [...row.changes, change] }
  })
  return { ...plan, rows, unchanged: rows.filter(({ status }) => status === "unchanged").length }
}
