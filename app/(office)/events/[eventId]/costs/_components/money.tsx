import { useLocale, useTranslations } from "next-intl"
import type { ComponentProps } from "react"
import { TextField } from "@/components/ui/field"
import { List } from "@/components/ui/list/list"
import { yuanText } from "@/lib/kernel/money"
import { lineWords, shownLines } from "@/lib/logistics/costs/rules/words"
import { COST_PARTS, type CostLine } from "@/lib/logistics/costs/schema"

/** Words an amount with its unit: "1,200.00 元". */
export function useYuan(): (fen: number) => string {
  const t = useTranslations("costs")
  const locale = useLocale()
  return (fen) => t("yuan", { amount: yuanText(fen, locale, { withFen: true }) })
}

type FieldProps = Omit<ComponentProps<typeof TextField>, "defaultValue"> & { fen?: number | null }

/** A field for an amount, which is typed in yuan. */
export const YuanField = ({ fen, ...field }: FieldProps) => (
  <TextField {...field} maxLength={20} autoComplete="off" defaultValue={typeof fen === "number" ? fen / 100 : ""} />
)

/** The lines of a budget or a settlement, by part. */
export function LinesTable({ label, lines }: { label: string; lines: readonly CostLine[] }) {
  const t = useTranslations("costs")
  const yuan = useYuan()
  const rows = shownLines(lines, COST_PARTS, t).map((line, index) => ({
    key: String(index),
    cells: [
      t(`parts.${line.part}`),
      ...lineWords(line, t),
      <span key="amount" className="block whitespace-nowrap text-right font-medium">
        {yuan(line.fen)}
      </span>,
    ],
  }))
  const columns = [t("part"), t("what"), t("quantity"), t("sum")]
  return <List fixed label={label} columns={columns} rows={rows} empty={t("noLines")} />
}
