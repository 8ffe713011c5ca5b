import { joinKept } from "@/lib/core/imports/rules/kept"
import { settleJoined } from "@/lib/core/imports/rules/row"
import { KEEP, OMIT } from "@/lib/core/imports/schema/preview"
import { groupedBy } from "@/lib/kernel/grouped"
import { enumerated } from "@/lib/kernel/listed"
import { textOf } from "@/lib/kernel/sheets/sheet"
import type { Row } from "./row"

// Rows of a ledger that are no item of their own.

export const titleKey = (title = ""): string => title.replace(/\s/g, "")

/** What a helper's row says otherwise than the row of its item is kept. */
function joinHelper(lead: Row, row: Row): void {
  const { unit = [], helpers = [] } = row.values
  const names = enumerated(unit.map(({ name }) => name))
  const own = row.source.columns.flatMap(({ use, heading }, at) => {
    const text = textOf(row.line.cells[at]).trim()
    const isTaken = [KEEP, OMIT, "title", "unit", "role", "helpers"].includes(use ?? "")
    const isOwn = !isTaken && text !== "" && text !== textOf(lead.line.cells[at]).trim()
    return isOwn ? [{ heading: "协办情况", text: `${names} ${heading}：${text}` }] : []
  })
  lead.values.helpers = [...(lead.values.helpers ?? []), ...unit, ...helpers]
  lead.kept = joinKept(lead.kept, [...row.kept, ...own])
  settleJoined(row, lead.number)
}

/** Joins each row that is marked 协办 to the leading row of its title, and returns the other rows. */
export function withoutHelpers(rows: readonly Row[]): Row[] {
  const marked = rows.filter(({ values }) => values.role !== undefined)
  const keyOf = ({ line, values }: Row): string => `${line.place.sheet} ${titleKey(values.title)}`
  const leads = groupedBy(
    rows.filter(({ values }) => values.role !== "helps"),
    keyOf,
  )
  for (const row of marked) {
    const same = leads.get(keyOf(row)) ?? []
    if (row.values.role !== "helps" && same[0] !== row) continue
    // The roles say how the rows beside a merged title belong together.
    const apart = row.problems.findIndex(({ code }) => code === "row_not_joined")
    if (apart >= 0) row.problems.splice(apart, 1)
    if (row.values.role !== "helps" || row.isStopped) continue
    const lead = same.findLast(({ number }) => number < row.number) ?? same[0]
    if (lead) joinHelper(lead, row)
    else row.note("role", "ledger_no_lead", "warning")
  }
  return rows.filter(({ status }) => status === undefined)
}

/** The titles that stand only in rows that are left out, such as struck ones. */
export function titlesLeftOut(rows: readonly Row[]): string[] {
  const read = new Set(rows.map(({ values }) => titleKey(values.title)))
  const written = [...new Set(rows.map(({ section }) => section))].flatMap(({ lines, uses }) => {
    const at = uses.columns.findIndex(({ use }) => use === "title")
    return lines.filter(({ kind }) => kind === "entry").map(({ cells }) => titleKey(textOf(cells[at])))
  })
  return written.filter((title) => title !== "" && !read.has(title))
}
