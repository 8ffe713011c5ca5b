import type { ReactNode } from "react"
import { Scroller } from "../scroller"
import type { ListColumn, ListRow } from "./rows"

type Props = {
  label: string
  columns: readonly ListColumn[]
  rows: readonly ListRow[]
  /** A row of sums. */
  foot?: readonly ReactNode[]
  busy?: boolean
  /** The heading of a column, where it is more than its title. */
  head?: (at: number) => { content: ReactNode; sorted?: "ascending" | "descending" } | null
}

/** Draws every list. On phones each row becomes an entry, in which numbers name their column. */
export function ListGrid({ label, columns, rows, foot, busy, head }: Props) {
  const line = ({ key, cells, className }: ListRow): ReactNode => (
    <tr key={key} className={className}>
      {columns.map((column, at) => (
        <td
          key={column.title}
          className={column.className}
          data-column={typeof cells[at] === "number" || (column.named && cells[at]) ? column.title : undefined}
        >
          {cells[at]}
        </td>
      ))}
    </tr>
  )
  return (
    <Scroller label={label} busy={busy}>
      <table className="sheet-table phone-rows">
        <thead>
          <tr>
            {columns.map(({ title, className }, at) => (
              <th key={title} scope="col" className={className} aria-sort={head?.(at)?.sorted}>
                {head?.(at)?.content ?? title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(line)}
          {foot ? line({ key: "foot", cells: foot, className: "font-semibold" }) : null}
        </tbody>
      </table>
    </Scroller>
  )
}
