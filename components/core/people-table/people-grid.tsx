"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { Fragment, useState } from "react"
import { classNames } from "@/components/ui/class-names"
import { Link } from "@/components/ui/link"
import { isMasked } from "@/lib/core/people/rules/masked-phone"
import type { RosterColumn } from "@/lib/core/people/rules/roster-view"
import type { GroupRow, ParticipantPatch, RosterRow } from "@/lib/core/people/schema"
import { AddedEditor, AddedText } from "./added-cell"
import { CellEditor } from "./cell-editor"
import { cellText } from "./cell-text"
import { idOf, type PeopleModel, type TableColumn } from "./features"
import { GridHead, type SortHref, TIGHT } from "./grid-head"
import { MaskedPhone } from "./masked-phone"
import type { useChosen } from "./use-chosen"
import { useGridKeys } from "./use-grid-keys"

/** Edited in the person's form, not in the cell. */
const IN_FORM: readonly RosterColumn[] = ["listNumber", "name", "needs"]
/** Free text, which may wrap anywhere. */
const WIDE: readonly string[] = ["name", "unit", "post", "needs", "diet", "accessNeeds"] satisfies RosterColumn[]

/** Groups and choices wrap between words when the table is short of room. Numbers and addresses never do. */
function wrappingOf(column: TableColumn): string {
  if (typeof column === "string" ? WIDE.includes(column) : column.editor === "text") return "min-w-28"
  return typeof column !== "string" || column === "groupName" ? "break-keep" : "whitespace-nowrap"
}

type Props = {
  table: PeopleModel
  groups: readonly GroupRow[]
  mayEdit: boolean
  columns: readonly TableColumn[]
  chosen: ReturnType<typeof useChosen>
  /** Heading above the first row of each group; null when not grouped. */
  headOf: ((row: RosterRow) => string) | null
  hrefOf: (row: RosterRow) => string
  sortHref: SortHref
  onEdit: (row: RosterRow, patch: ParticipantPatch) => void
  onFill: (row: RosterRow, column: string, values: readonly string[]) => void
  onReveal: (row: RosterRow) => void
}

/**
 * The list as a grid with one tab stop: arrow keys move between cells, Enter edits (or opens the person in the name
 * column), Space selects. A double click edits too.
 */
export function PeopleGrid({
  table,
  groups,
  mayEdit,
  columns,
  chosen,
  headOf,
  hrefOf,
  sortHref,
  onEdit,
  onFill,
  onReveal,
}: Props) {
  const t = useTranslations("people")
  const router = useRouter()
  /** "row-column" of the cell being edited. */
  const [editing, setEditing] = useState("")
  const rows = table.getRowModel().rows.map(({ original }) => original)
  const open = (rowIndex: number, index: number) => {
    const row = rows[rowIndex]
    const column = columns[index - 1]
    if (!row || !column) return
    if (typeof column !== "string") setEditing(mayEdit && column.editor ? `${rowIndex}-${index}` : "")
    else if (column === "name") router.push(hrefOf(row))
    else if ((column === "phone" || column === "email") && isMasked(row[column])) onReveal(row)
    else if (mayEdit && column === "attendsOnline") onEdit(row, { attendsOnline: !row.attendsOnline })
    else if (mayEdit && !IN_FORM.includes(column)) setEditing(`${rowIndex}-${index}`)
  }
  const select = (rowIndex: number) => {
    const row = rows[rowIndex]
    if (row && mayEdit) chosen.toggle(row)
  }
  const size = { rows: rows.length, columns: columns.length, firstColumn: mayEdit ? 0 : 1 }
  const keys = useGridKeys(size, { select, open })

  const content = (row: RosterRow, rowIndex: number, column: TableColumn, index: number) => {
    const close = (move: "stay" | "down"): void => {
      setEditing("")
      if (move === "down") keys.go(rowIndex + 1, index)
    }
    if (typeof column !== "string")
      return editing === `${rowIndex}-${index}` ? (
        <AddedEditor
          {...{ row, column }}
          onDone={(values, move) => {
            if (values) onFill(row, column.id, values)
            close(move)
          }}
        />
      ) : (
        <AddedText cell={row.cells?.[column.id]} />
      )
    if (column !== "needs" && editing === `${rowIndex}-${index}`)
      return (
        <CellEditor
          row={row}
          field={column}
          groups={groups}
          onDone={(patch, move) => {
            if (patch) onEdit(row, patch)
            close(move)
          }}
        />
      )
    if (column === "phone" && isMasked(row.phone)) return <MaskedPhone row={row} onReveal={onReveal} inGrid />
    const text = cellText(row, column, t)
    if (column !== "name") return text
    return (
      <Link
        href={hrefOf(row)}
        tabIndex={-1}
        className={classNames(
          "text-ink no-underline hover:underline",
          row.displayName.length <= 8 && "whitespace-nowrap",
        )}
      >
        {text}
      </Link>
    )
  }

  return (
    // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: a table that is moved through cell by cell
    <table className="sheet-table" role="grid" aria-label={t("table.label")}>
      <GridHead {...{ table, columns, mayEdit, chosen, sortHref }} />
      <tbody ref={keys.body} onKeyDown={editing === "" ? keys.onKeyDown : undefined}>
        {rows.map((row, rowIndex) => (
          <Fragment key={row.id}>
            <GroupHead head={headBefore(rows, rowIndex, headOf)} span={columns.length + (mayEdit ? 1 : 0)} />
            <tr aria-selected={mayEdit ? chosen.chosen.has(row.id) : undefined}>
              {mayEdit ? (
                <td {...keys.cellProps(rowIndex, 0)} style={TIGHT}>
                  <input
                    type="checkbox"
                    tabIndex={-1}
                    aria-label={t("table.select", { name: row.displayName })}
                    checked={chosen.chosen.has(row.id)}
                    onChange={() => chosen.toggle(row)}
                    className="h-4 w-4 accent-seal"
                  />
                </td>
              ) : null}
              {columns.map((column, at) => (
                <td
                  key={idOf(column)}
                  {...keys.cellProps(rowIndex, at + 1)}
                  style={TIGHT}
                  onDoubleClick={() => open(rowIndex, at + 1)}
                  className={wrappingOf(column)}
                >
                  {content(row, rowIndex, column, at + 1)}
                </td>
              ))}
            </tr>
          </Fragment>
        ))}
      </tbody>
    </table>
  )
}

/** The heading above this row, if a new group begins here. */
export function headBefore(
  rows: readonly RosterRow[],
  index: number,
  headOf: ((row: RosterRow) => string) | null,
): string | null {
  const before = rows[index - 1]
  const row = rows[index]
  return headOf && row && before?.groupId !== row.groupId ? headOf(row) : null
}

function GroupHead({ head, span }: { head: string | null; span: number }) {
  return head === null ? null : (
    <tr>
      <th scope="colgroup" colSpan={span} className="!text-ink !font-semibold">
        {head}
      </th>
    </tr>
  )
}
