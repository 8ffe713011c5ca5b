import { isTotal } from "@/lib/kernel/sheets/records"
import { isBlank, normaliseHeader, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { PEOPLE_COLUMNS } from "./columns"
import type { Entry } from "./entry"
import { CONTACT_HEADING, COUNT_HEADING } from "./placeholder-rows"
import { isPendingName, readPlaceCount } from "./placeholder-text"
import { kindOfWord } from "./words"

function columnOf(row: Table["rows"][number], field: "name" | "unit" | "remark"): number {
  const { headings, fallback } = PEOPLE_COLUMNS[field]
  const known = `${headings}|${fallback}`.split("|").map(normaliseHeader)
  return row.findIndex((cell) => known.includes(normaliseHeader(textOf(cell))))
}

/** A table in which some unit has no name, with a column for names if it had none. Null for any other table. */
export function asPlaceTable(table: Table): Table | null {
  const top = table.rows.slice(0, 30).findIndex((row) => row.length > 1 && columnOf(row, "unit") >= 0)
  const header = table.rows[top]
  if (!header) return null
  const unit = columnOf(header, "unit")
  const name = columnOf(header, "name")
  const remark = columnOf(header, "remark")
  const body = table.rows.slice(top + 1).filter((row) => !isBlank(row[unit]))
  if (name >= 0) return body.some((row) => isBlank(row[name]) || isPendingName(textOf(row[name]))) ? table : null
  // Names may stand below a heading that is not known.
  const hasNames = header.some(
    (heading, at) =>
      at !== unit &&
      at !== remark &&
      !CONTACT_HEADING.test(textOf(heading)) &&
      body.some((row) => kindOfWord(textOf(row[at])) === "name"),
  )
  if (hasNames) return null
  const rows = table.rows.map((row, at) =>
    at < top
      ? row
      : [...row.slice(0, unit + 1), at === top ? "Name" : isBlank(row[unit]) ? null : "TBC", ...row.slice(unit + 1)],
  )
  return { sheet: table.sheet, rows }
}

/** The rows below the headings that gave no entry and are no total. */
export function skippedRows({ rows }: Table, entries: readonly Entry[]): string[] {
  const top = rows.findIndex((row) => columnOf(row, "unit") >= 0)
  const read = new Set(entries.map(({ row }) => row.number))
  return rows.flatMap((row, at) => {
    const texts = row.map(textOf).filter(Boolean)
    return at <= top || read.has(at + 1) || isTotal({ cells: Object.fromEntries(texts.entries()) })
      ? []
      : [texts.join(" ")]
  })
}

/** The extra cells of an entry's row, without the count and the contact that have been read. */
export function unreadCells({ row, placeholder }: Entry): string[] {
  return row.kept.flatMap(({ heading, text }) => {
    const count = COUNT_HEADING.test(heading) ? readPlaceCount(text) : null
    const isRead = placeholder ? count !== null || CONTACT_HEADING.test(heading) : count === 1
    return isRead ? [] : [text]
  })
}
