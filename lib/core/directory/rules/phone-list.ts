import { OFFICE_PHONE_KEYS } from "@/lib/core/people/rules/import/fields"
import type { ImportPlan } from "@/lib/core/people/rules/import/plan"
import { PERSON_FIELDS } from "@/lib/core/people/schema/fields"
import { type FieldChange, rowKey, type SheetChoice } from "@/lib/kernel/sheets/import"
import type { PersonDetails } from "../schema/inputs"

/** The columns of a phone list: a person's own details, and the numbers of its rows. */
export const PHONE_LIST_FIELDS: readonly string[] = [
  ...PERSON_FIELDS,
  ...OFFICE_PHONE_KEYS,
  "unitAndPost",
  "listNumber",
]

/** A sheet without the columns that only an event or a body keeps, so that the preview names them as not read. */
export const withoutLists = <Sheet extends SheetChoice>(sheet: Sheet): Sheet => ({
  ...sheet,
  kind: "INVITED",
  mapping: Object.fromEntries(Object.entries(sheet.mapping).filter(([field]) => PHONE_LIST_FIELDS.includes(field))),
})

/** They tell of a list that takes somebody from the directory. */
const OF_LISTS: readonly string[] = ["known_person", "directory_changes"]

/**
 * The plan of a list as the plan of the directory itself, to which a known person is not new: their row changes the record, or is
 * unchanged. An empty cell changes nothing.
 */
export function asDirectoryPlan(plan: ImportPlan, stored: ReadonlyMap<string, PersonDetails>): ImportPlan {
  const changesOf = new Map<string, FieldChange[]>()
  for (const { row, values, personId, kept } of plan.create) {
    const person = stored.get(personId ?? "")
    if (!person) continue
    const differing = PERSON_FIELDS.filter((field) => !kept && values[field] && values[field] !== person[field])
    changesOf.set(
      rowKey(row),
      differing.map((field) => ({ field, from: person[field] ?? "", to: values[field] ?? "" })),
    )
  }
  const rows = plan.rows.map((row): (typeof plan.rows)[number] => {
    const changes = row.status === "create" ? changesOf.get(rowKey(row)) : undefined
    if (!changes) return row
    const problems = row.problems.filter(({ code }) => !OF_LISTS.includes(code))
    return { ...row, status: changes.length > 0 ? "update" : "unchanged", changes, problems }
  })
  return { ...plan, rows, unchanged: rows.filter(({ status }) => status === "unchanged").length }
}
