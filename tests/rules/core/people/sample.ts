import { readFileSync } from "node:fs"
import type { Imported } from "@/lib/core/people/rules/import/changes"
import type { ImportSituation } from "@/lib/core/people/rules/import/plan"
import type { GroupRow, ListedPerson } from "@/lib/core/people/schema"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { readTables } from "@/lib/platform/xlsx"
import { NOBODY, readPeople } from "@/tests/support/imports/lists/people"

export const sampleFile = (name: string): Uint8Array => readFileSync(`prisma/sample/county-session/${name}`)

export async function tablesOf(name: string, bytes: Uint8Array): Promise<Table[]> {
  const outcome = await readTables({ name, bytes })
  if (!outcome.ok) throw new Error(outcome.refusal.code)
  return outcome.value
}

export { NOBODY }

/** What a file would do to an event's list. `missing`: the names of those whom it lacks. */
export function planOf(tables: Table[], situation: ImportSituation = NOBODY, answers: Record<string, string> = {}) {
  const { writes, preview, rows, open } = readPeople(tables, situation, answers)
  const listed = writes.people.filter((write) => write.listed)
  return {
    rows,
    open,
    preview,
    newGroups: writes.newGroups,
    create: writes.people.filter((write) => !write.listed),
    update: listed.filter(({ changes }) => changes.length > 0),
    renumber: listed.filter(({ listNumber }) => listNumber !== null),
    unchanged: preview.counts.unchanged,
    errors: preview.counts.error,
    missing: preview.notes.find(({ code }) => code === "people_missing")?.data.names.list ?? [],
    /** What was assumed, apart from the category. */
    assumed: preview.questions.filter(({ by, key }) => by === "assumption" && !key.includes("category")),
  }
}
export type ImportPlan = ReturnType<typeof planOf>

/** The event as it stands after a plan was carried out. */
export function carriedOut(plan: ImportPlan, before: ImportSituation = NOBODY): ImportSituation {
  const added = plan.create.map(
    ({ values, listNumber }, index): ListedPerson => ({
      ...values,
      listNumber: listNumber ?? values.listNumber,
      id: `p${before.existing.length + index}`,
      personId: `h${index}`,
    }),
  )
  const groups = plan.newGroups.map(
    (group, index): GroupRow => ({ ...group, id: `g${index}`, position: before.groups.length + index }),
  )
  const files = plan.create.map(({ said }, at): [string, Imported] => [added[at]?.id ?? "", said])
  const imported = new Map([...before.imported, ...files])
  return { ...before, imported, existing: [...before.existing, ...added], groups: [...before.groups, ...groups] }
}

/** One sheet from rows of text. */
export const sheetOf = (sheet: string, ...rows: (string | number | null)[][]): Table => ({ sheet, rows })

export const codesOf = (plan: ImportPlan): [number, string, string][] =>
  plan.rows.flatMap((row) =>
    (row.problems ?? []).map(({ code, severity }): [number, string, string] => [row.row, code, severity]),
  )
