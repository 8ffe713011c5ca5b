import type { ReactNode } from "react"
import { Scroller } from "./scroller"

type Props = {
  label: string
  columns: readonly string[]
  rows: readonly { key: string; cells: readonly ReactNode[] }[]
  /** Shown in place of a table without rows. */
  empty?: string
}

/** A table to read. On phones each row becomes an entry, in which numbers name their column. */
export function PlainTable({ label, columns, rows, empty }: Props) {
  if (rows.length === 0 && empty) return <p className="m-0 px-4 py-4 text-ink-2">{empty}</p>
  return (
    <Scroller label={label}>
      <table className="sheet-table phone-rows">
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, cells }) => (
            <tr key={key}>
              {columns.map((column, at) => (
                <td key={column} data-column={typeof cells[at] === "number" ? column : undefined}>
                  {cells[at]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </Scroller>
  )
}
