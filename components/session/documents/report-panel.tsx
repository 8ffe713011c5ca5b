import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { ReportTable } from "@/lib/session/documents/schema/report"

/** Rows beyond this are in the file only. */
const SHOWN = 400

/** A table of a paper on the screen. `first`: what stands in the first cell of a row, in place of its text. */
export function ReportPanel({
  table,
  actions,
  first,
}: {
  table: ReportTable
  actions?: ReactNode
  first?: (text: string | number, row: number) => ReactNode
}) {
  const t = useTranslations("shell")
  const rows = table.rows.slice(0, SHOWN).map(([head = "", ...rest], at) => ({
    key: String(at),
    cells: [first ? first(head, at) : head, ...rest],
    values: [head],
  }))
  return (
    <Panel
      title={table.title}
      aside={table.rows.length > SHOWN ? t("firstRows", { shown: SHOWN, count: table.rows.length }) : table.rows.length}
      actions={actions}
    >
      <List label={table.title} columns={table.columns.map(({ header }) => header)} rows={rows} empty={t("noRows")} />
    </Panel>
  )
}
