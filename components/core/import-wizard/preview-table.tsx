"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { Pages } from "@/components/ui/list/pages"
import { Segmented } from "@/components/ui/segmented"
import { useToast } from "@/components/ui/toasts"
import { messageOfData } from "@/lib/kernel/sentence"
import {
  FROM_FILE,
  FROM_HERE,
  fieldsShown,
  type ImportPreview,
  isTaken,
  type PreviewRow,
  type RowStatus,
  rowKey,
  takeKey,
} from "@/lib/kernel/sheets/import"
import { useLeftOut } from "./left-out"
import { PreviewLines } from "./preview-row"
import type { WizardField } from "./types"

const PAGE = 100
const STATUSES = ["error", "create", "update", "unchanged", "skipped"] as const
type Show = "all" | "byHand" | RowStatus

type Props = {
  preview: ImportPreview
  fields: readonly WizardField[]
  resolutions: Readonly<Record<string, string>>
  busy: boolean
  onAnswer: (key: string, id: string) => void
  valueWords: (field: string, value: string) => string
}

export const countOf = (rows: readonly PreviewRow[], status: RowStatus): number =>
  rows.filter((row) => row.status === status).length

/** The row with the user's choices as they stand, also while the file is read again. */
const chosenIn = (row: PreviewRow, resolutions: Props["resolutions"]): PreviewRow =>
  row.byHand
    ? { ...row, byHand: row.byHand.map((edit) => ({ ...edit, taken: isTaken(resolutions, row, edit.field) })) }
    : row

/** All rows of the file, a hundred per page. Shows errors first if there are any. */
export function PreviewTable({ preview, fields, resolutions, busy, onAnswer, valueWords }: Props) {
  const t = useTranslations("import")
  const saveLeftOut = useLeftOut()
  const tell = useToast()
  const errors = countOf(preview.rows, "error")
  const left = errors + countOf(preview.rows, "skipped")
  const zone = preview.rows.some(({ read }) => read) ? (preview.zone ?? null) : null
  const [chosen, setShow] = useState<Show>(errors > 0 ? "error" : "all")
  // When the last error is fixed, show all rows again.
  const show: Show = chosen === "error" && errors === 0 ? "all" : chosen
  const [page, setPage] = useState(0)
  const hand = preview.rows.filter(({ byHand }) => byHand)
  const rows =
    show === "all" ? preview.rows : show === "byHand" ? hand : preview.rows.filter((row) => row.status === show)
  const pages = Math.max(1, Math.ceil(rows.length / PAGE))
  const at = Math.min(page, pages - 1)
  const shown = fieldsShown(preview)
  const columns = fields.filter(({ key }) => shown.has(key))
  const labelOf = (field: string) =>
    fields.find(({ key }) => key === field)?.label ??
    (t.has(`fields.${field}`) ? messageOfData(t, `fields.${field}`) : field)
  const sheetName = (index: number) =>
    preview.sheets.filter((s) => s.include).length > 1
      ? (preview.sheets.find((s) => s.index === index)?.name ?? "")
      : ""

  const saveErrors = async () => {
    if (!(await saveLeftOut(preview, columns, labelOf))) tell(t("notSaved"), "refused")
  }

  return (
    <div>
      <div className="flex flex-wrap items-center gap-3 border-line border-b px-4 py-2.5">
        <Segmented<Show>
          label={t("show")}
          value={show}
          onChange={(next) => {
            setShow(next)
            setPage(0)
          }}
          options={[
            { value: "all", label: `${t("all")} ${preview.rows.length}` },
            ...STATUSES.filter((status) => status !== "skipped" || left > errors).map((status) => ({
              value: status,
              label: `${t(`status.${status}`)} ${countOf(preview.rows, status)}`,
            })),
            ...(hand.length > 0 ? [{ value: "byHand" as const, label: `${t("byHand.show")} ${hand.length}` }] : []),
          ]}
        />
        {left > 0 ? (
          <Button size="sm" onClick={saveErrors}>
            {t("saveErrors", { count: left })}
          </Button>
        ) : null}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard */}
      <section className="overflow-x-auto" tabIndex={0} aria-label={t("previewLabel")} aria-busy={busy}>
        <table className="sheet-table">
          <thead>
            <tr>
              <th scope="col">{t("rowNumber")}</th>
              <th scope="col">{t("result")}</th>
              {zone === null ? null : <th scope="col">{t("read.column")}</th>}
              {columns.map(({ key, label }) => (
                <th key={key} scope="col">
                  {label}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.slice(at * PAGE, at * PAGE + PAGE).map((row) => (
              <PreviewLines
                key={rowKey(row)}
                row={chosenIn(row, resolutions)}
                sheetName={sheetName(row.sheet)}
                zone={zone}
                columns={columns}
                labelOf={labelOf}
                answer={resolutions[rowKey(row)] ?? ""}
                busy={busy}
                onAnswer={(id) => onAnswer(rowKey(row), id)}
                onTake={(field, taken) => onAnswer(takeKey(row, field), taken ? FROM_FILE : FROM_HERE)}
                valueWords={valueWords}
              />
            ))}
          </tbody>
        </table>
        {rows.length === 0 ? <p className="px-4 py-6 text-center text-ink-2">{t("noRows")}</p> : null}
      </section>
      <Pages label={t("previewLabel")} page={at + 1} pages={pages} turnTo={(next) => setPage(next - 1)} />
    </div>
  )
}
