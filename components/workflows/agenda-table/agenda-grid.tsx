"use client"

import { useTranslations } from "next-intl"
import type { KeyboardEvent, MouseEvent, ReactElement, ReactNode } from "react"
import { useGridKeys } from "@/components/core/people-table/use-grid-keys"
import { type Attachments, useAttachments } from "@/components/day/materials/attachments-scope"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { inputClass } from "@/components/ui/field"
import { isComposing } from "@/components/ui/is-composing"
import { DAY } from "@/lib/kernel/day-minutes"
import type { ItemRole } from "@/lib/workflows/placeholders/rules/paste/agenda-clauses"
import { LONGEST_AGENDA_ITEM } from "@/lib/workflows/small-meetings/schema"
import type { DraftRow } from "./draft"
import { PartyCell } from "./party-cell"
import { type Choices, PartyEditor } from "./party-editor"

const COLUMNS = ["title", "minutes", "reporters", "attendees"] as const
type Column = (typeof COLUMNS)[number]
export type Cell = { readonly key: string; readonly column: Column }

const WIDTHS: Readonly<Record<Column, string>> = {
  title: "max-sm:w-full sm:w-1/3 sm:min-w-40",
  minutes: "sm:w-16",
  reporters: "max-sm:w-full sm:min-w-28",
  attendees: "max-sm:w-full sm:min-w-28",
}

type Props = {
  rows: readonly DraftRow[]
  starts: readonly string[]
  choices: Choices
  mayEdit: boolean
  editing: Cell | null
  onEdit: (cell: Cell | null) => void
  onChange: (row: DraftRow) => void
  onSwap: (row: DraftRow, other: DraftRow | undefined) => void
  onRemove: (row: DraftRow) => void
  /** Set while words of the source are chosen. */
  onPut?: (row: DraftRow, role: ItemRole) => void
}

const toMinutes = (text: string): number | null =>
  Math.min(DAY, Number(text.normalize("NFKC").replace(/\D/gu, ""))) || null
const isInControl = ({ target }: KeyboardEvent | MouseEvent): boolean =>
  target instanceof Element && target.closest("button, input") !== null

/** Files are tied to an item as it is saved, whatever has been typed since. Null for a new row. */
const savedTitle = ({ board }: Attachments, { was }: DraftRow): string | null => (was && board.agenda[was - 1]) || null

type ButtonsProps = Pick<Props, "rows" | "onSwap" | "onRemove"> & { row: DraftRow; at: number }

function RowButtons({ rows, row, at, onSwap, onRemove }: ButtonsProps): ReactElement {
  const t = useTranslations("agendaTable")
  const number = at + 1
  return (
    <td className="whitespace-nowrap sm:!px-1 sm:!py-1 sm:w-px">
      <Button
        size="sm"
        tone="quiet"
        aria-label={t("up", { number })}
        disabled={at === 0}
        onClick={() => onSwap(row, rows[at - 1])}
      >
        ↑
      </Button>
      <Button
        size="sm"
        tone="quiet"
        aria-label={t("down", { number })}
        disabled={number === rows.length}
        onClick={() => onSwap(row, rows[at + 1])}
      >
        ↓
      </Button>
      <Button size="sm" tone="quiet" aria-label={t("remove", { number })} onClick={() => onRemove(row)}>
        ×
      </Button>
    </td>
  )
}

/** The agenda as a grid: arrow keys move between cells, and Enter or a click edits one. */
export function AgendaGrid({
  rows,
  starts,
  choices,
  mayEdit,
  editing,
  onEdit,
  onChange,
  onSwap,
  onRemove,
  onPut,
}: Props): ReactElement {
  const t = useTranslations("agendaTable")
  const files = useAttachments()
  const open = (at: number, index: number): void => {
    const [row, column] = [rows[at], COLUMNS[index - 1]]
    if (mayEdit && row && column) onEdit({ key: row.key, column })
  }
  const keys = useGridKeys({ rows: rows.length, columns: COLUMNS.length, firstColumn: 1 }, { select: () => {}, open })
  const isEdited = (row: DraftRow, column: Column): boolean => editing?.key === row.key && editing.column === column

  const content = (row: DraftRow, at: number, column: Column): ReactNode => {
    const label = t("cell", { column: t(`columns.${column}`), number: at + 1 })
    const close = (rowsDown: number): void => {
      keys.go(at + rowsDown, COLUMNS.indexOf(column) + 1)
      onEdit(null)
    }
    if (column === "reporters" || column === "attendees")
      return isEdited(row, column) ? (
        <PartyEditor {...choices} {...{ row, onChange }} role={column} onDone={() => close(0)} />
      ) : (
        <PartyCell {...{ row, label, onChange }} role={column} onPut={onPut && (() => onPut(row, column))} />
      )
    if (isEdited(row, column))
      return (
        <input
          // biome-ignore lint/a11y/noAutofocus: the cell was opened to be typed in
          autoFocus
          aria-label={label}
          className={classNames(inputClass, "min-w-14")}
          inputMode={column === "minutes" ? "numeric" : "text"}
          maxLength={LONGEST_AGENDA_ITEM}
          value={row[column] ?? ""}
          onChange={({ target: { value } }) =>
            onChange({ ...row, [column]: column === "title" ? value : toMinutes(value) })
          }
          onKeyDown={(event) => {
            if (isComposing(event) || (event.key !== "Enter" && event.key !== "Escape")) return
            event.preventDefault()
            close(event.key === "Enter" ? 1 : 0)
          }}
        />
      )
    if (column === "minutes") return row.minutes
    return (
      <>
        {row.title.trim() || <span className="text-seal">{t("untitled")}</span>}{" "}
        {row.isPasted ? <Badge tone="blue">{t("pasted")}</Badge> : null}
        {files?.board.attachments
          .filter(({ agendaItem }) => agendaItem === savedTitle(files, row))
          .map(({ id, name }) => (
            <span key={id} className="block text-ink-2 text-sm">
              {name}
            </span>
          ))}
      </>
    )
  }

  return (
    // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: a table that is moved through cell by cell
    <table className="sheet-table phone-rows" role="grid" aria-label={t("title")}>
      <thead>
        <tr>
          {(["start", ...COLUMNS, ...(mayEdit ? (["actions"] as const) : [])] as const).map((column) => (
            <th key={column} scope="col">
              {t(`columns.${column}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody ref={keys.body} onKeyDown={(event) => isInControl(event) || keys.onKeyDown(event)}>
        {rows.map((row, at) => (
          <tr
            key={row.key}
            {...files?.dropProps(savedTitle(files, row))}
            className={
              files?.hovered && files.hovered === savedTitle(files, row)
                ? "bg-blue-soft"
                : row.isPasted
                  ? "bg-pine-soft"
                  : undefined
            }
          >
            <td className="whitespace-nowrap text-ink-2 tabular-nums">
              {at + 1}. {starts[at]}
            </td>
            {COLUMNS.map((column, index) => (
              // biome-ignore lint/a11y/useKeyWithClickEvents: the grid handles the keys
              <td
                key={column}
                {...keys.cellProps(at, index + 1)}
                data-column={column === "title" ? undefined : t(`columns.${column}`)}
                className={classNames("break-words", WIDTHS[column], mayEdit && "cursor-pointer")}
                onClick={(event) => isInControl(event) || isEdited(row, column) || open(at, index + 1)}
              >
                {content(row, at, column)}
              </td>
            ))}
            {mayEdit ? <RowButtons {...{ rows, row, at, onSwap, onRemove }} /> : null}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
