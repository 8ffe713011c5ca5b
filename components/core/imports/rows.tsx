"use client"

import { useLocale, useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { Button } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { Pages } from "@/components/ui/list/pages"
import { Panel } from "@/components/ui/panel"
import { saveTable } from "@/components/ui/save-table"
import { Scroller } from "@/components/ui/scroller"
import { Segmented } from "@/components/ui/segmented"
import { useToast } from "@/components/ui/toasts"
import type { ImporterWords } from "@/lib/core/imports/rules/wording"
import { KEEP, KEYS, OMIT, type Preview, type PreviewRow, type PreviewTable } from "@/lib/core/imports/schema/preview"
import { clauses } from "@/lib/kernel/listed"
import { askedOf } from "./questions"
import { RowLines, writtenOf } from "./row-lines"
import type { Answering } from "./use-importer"
import { useImporterWords } from "./use-words"

const PAGE = 100
const VIEWS = {
  attention: ({ status, problems = [] }: PreviewRow): boolean =>
    status === "error" ||
    status === "waiting" ||
    status === "skipped" ||
    problems.some(({ severity }) => severity !== "note"),
  changed: ({ status }: PreviewRow): boolean => status === "update",
  all: (): boolean => true,
}
type View = keyof typeof VIEWS

type TableProps = { preview: Preview; table: PreviewTable; view: View; words: ImporterWords; answering: Answering }

function Headings({
  preview,
  table,
  words,
  answering,
  further,
}: Omit<TableProps, "view"> & { further: readonly string[] }): ReactNode {
  const t = useTranslations("importer")
  const shared = useTranslations("import")
  return (
    <tr>
      <th scope="col" className="max-sm:sr-only">
        {shared("rowNumber")}
      </th>
      <th scope="col" className="max-sm:sr-only">
        {shared("result")}
      </th>
      {table.columns.map(({ key, heading, use, isFixed }) =>
        isFixed ? (
          <th key={key} scope="col">
            {heading || words.use(use ?? OMIT)}
          </th>
        ) : (
          <th
            key={key}
            scope="col"
            className={classNames(
              "align-top max-sm:w-[47%]",
              use === null ? "!bg-amber-soft" : "",
              use === OMIT ? "max-sm:hidden" : "",
            )}
          >
            <span className="block max-w-48 truncate font-normal" title={heading}>
              {heading}
            </span>
            <select
              aria-label={shared("sheet.meaning", { column: heading })}
              className={classNames(
                "-ml-1 min-h-6 w-full max-w-40 border-0 bg-transparent p-0 font-semibold text-[14px]",
                use === KEEP || use === OMIT ? "text-ink-2" : "text-ink",
              )}
              // A select is as wide as its longest option, which would push most columns out of sight.
              style={{ minWidth: `${Math.min(8, use === null ? 4 : words.use(use).length) + 1.5}em` }}
              value={use ?? ""}
              disabled={answering.busy}
              onChange={({ target }) => answering.answer(KEYS.column(key), target.value)}
            >
              {use === null ? <option value="">{t("status.waiting")}</option> : null}
              {[...preview.fields, KEEP, OMIT].map((field) => (
                <option key={field} value={field}>
                  {words.use(field)}
                </option>
              ))}
            </select>
          </th>
        ),
      )}
      {further.map((field) => (
        <th key={field} scope="col" className="align-top">
          {table.columns[0]?.isFixed ? null : <span className="block font-normal">{t("noColumn")}</span>}
          <span className="font-semibold text-[14px] text-ink">{words.use(field)}</span>
        </th>
      ))}
    </tr>
  )
}

function Table({ view, ...props }: TableProps): ReactNode {
  const { preview, table, words, answering } = props
  const shared = useTranslations("import")
  const locale = useLocale()
  const tell = useToast()
  const [page, setPage] = useState(1)
  const rows = table.rows.filter(VIEWS[view])
  const pages = Math.max(1, Math.ceil(rows.length / PAGE))
  const shown = rows.slice((Math.min(page, pages) - 1) * PAGE).slice(0, PAGE)
  const further = preview.fields.filter((field) => shown.some((row) => row.further?.[field]?.length))
  const sheets = preview.sheets.filter(({ read }) => read)
  const sheetOf = ({ sheet }: PreviewRow): string => sheets.find(({ index }) => index === sheet)?.name ?? ""
  const numbers = new Map(askedOf(preview).map(({ key }, at) => [key, at + 1]))
  const errors = table.rows.filter(({ status }) => status === "error")
  const saveErrors = async (): Promise<void> => {
    const headers = [...table.columns.map(({ heading, use }) => heading || words.use(use ?? OMIT)), shared("reason")]
    const lines = errors.map(({ cells, problems = [] }) => [
      ...cells.map(writtenOf),
      clauses(problems.map(words.problem), locale),
    ])
    const name = shared("errorFile")
    if (!(await saveTable(name, { name, columns: headers.map((header) => ({ header, width: 20 })), rows: lines })))
      tell(shared("notSaved"), "refused")
  }
  if (rows.length === 0 && preview.tables.length > 1) return null
  return (
    <>
      <Scroller label={`${shared("previewLabel")} ${preview.tables.indexOf(table) + 1}`} busy={answering.busy}>
        <table className="sheet-table phone-rows">
          <thead className="has-controls">
            <Headings {...props} further={further} />
          </thead>
          <tbody>
            {shown.map((row) => (
              <RowLines
                key={KEYS.row(row)}
                sheet={sheets.length > 1 ? sheetOf(row) : ""}
                columns={table.columns}
                {...{ row, further, numbers, words, answering }}
              />
            ))}
          </tbody>
        </table>
        {rows.length === 0 ? <p className="px-4 py-6 text-center text-ink-2">{shared("noRows")}</p> : null}
      </Scroller>
      <Pages label={shared("previewLabel")} page={Math.min(page, pages)} pages={pages} turnTo={setPage} />
      {errors.length > 0 ? (
        <div className="border-line-2 border-t px-4 py-2">
          <Button size="sm" onClick={saveErrors}>
            {shared("saveErrors", { count: errors.length })}
          </Button>
        </div>
      ) : null}
    </>
  )
}

/** Every row of the file as it would be stored. A long file opens with the rows that need a look. */
export function Rows({ preview, answering }: { preview: Preview; answering: Answering }): ReactNode {
  const t = useTranslations("importer")
  const shared = useTranslations("import")
  const words = useImporterWords(preview.words)
  const rows = preview.tables.flatMap((table) => table.rows)
  const countOf = (view: View): number => rows.filter(VIEWS[view]).length
  const [chosen, choose] = useState<View>(
    rows.length > 20 && preview.counts.error + preview.counts.waiting > 0 ? "attention" : "all",
  )
  const view = countOf(chosen) > 0 ? chosen : "all"
  const views = (["attention", "changed", "all"] as const).filter((each) => each === "all" || countOf(each) > 0)
  return (
    <Panel
      title={t("rows")}
      aside={t("rowsLead")}
      actions={
        views.length > 1 ? (
          <Segmented<View>
            label={shared("show")}
            value={view}
            onChange={choose}
            options={views.map((value) => ({ value, label: `${t(`views.${value}`)} ${countOf(value)}` }))}
          />
        ) : null
      }
    >
      {preview.tables.map((table) => (
        <Table
          key={`${view} ${table.columns.map(({ key }) => key).join()}`}
          {...{ preview, table, view, words, answering }}
        />
      ))}
    </Panel>
  )
}
