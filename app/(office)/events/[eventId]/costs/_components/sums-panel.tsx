import { useTranslations } from "next-intl"
import { Badge } from "@/components/ui/badge"
import { Panel } from "@/components/ui/panel"
import { Scroller } from "@/components/ui/scroller"
import type { EventCosts } from "@/lib/logistics/costs/queries/costs"
import { againstQuota } from "@/lib/logistics/costs/rules/sums"
import { isShownSum, sumRows } from "@/lib/logistics/costs/rules/words"
import type { CostFigures } from "@/lib/logistics/costs/schema"
import { useYuan } from "./money"

const STRONG = ["capped", "all"]

/** Budget and settlement side by side, each against its ceiling. Before the first day there is nothing to settle. */
export function SumsPanel({ costs: { signed, present }, hasBegun }: { costs: EventCosts; hasBegun: boolean }) {
  const t = useTranslations("costs")
  const yuan = useYuan()
  const budget = signed.settlement ? (signed.budget ?? present.budget) : present.budget
  const settlement = signed.settlement ?? (hasBegun ? present.settlement : null)
  const columns: [heading: string, figures: CostFigures][] = [[t("stages.budget"), budget]]
  if (settlement) columns.push([t(signed.settlement ? "stages.settlement" : "settlementSoFar"), settlement])
  const { ceiling, over } = againstQuota(settlement ?? budget)
  const sums = columns.map(([, figures]) => sumRows(figures, t))
  const rows = [
    { key: "people", label: t("people"), cells: columns.map(([, { people }]) => String(people)) },
    { key: "personDays", label: t("personDays"), cells: columns.map(([, { personDays }]) => String(personDays)) },
    ...sumRows(budget, t).map(({ key, label }, index) => ({
      key,
      label,
      cells: sums.map((own) => own[index]?.fen).map((fen) => (typeof fen === "number" ? yuan(fen) : "—")),
    })),
  ].filter(({ key }) =>
    isShownSum(
      key,
      columns.map(([, figures]) => figures),
    ),
  )
  const verdict = (
    <Badge tone={over > 0 ? "seal" : "pine"} mark>
      {over > 0 ? t("over", { amount: yuan(over) }) : t("within")}
    </Badge>
  )
  return (
    <Panel title={t("summary")} aside={ceiling === null ? null : verdict}>
      <Scroller label={t("summary")}>
        <table className="sheet-table" style={{ maxWidth: 720 }}>
          <thead>
            <tr>
              <th scope="col">{t("what")}</th>
              {columns.map(([heading]) => (
                <th key={heading} scope="col" style={{ textAlign: "right" }}>
                  {heading}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ key, label, cells }) => (
              <tr key={key} className={STRONG.includes(key) ? "font-semibold" : undefined}>
                <td>{label}</td>
                {columns.map(([heading], index) => (
                  <td key={heading} className="whitespace-nowrap" style={{ textAlign: "right" }}>
                    {cells[index]}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </Scroller>
    </Panel>
  )
}
