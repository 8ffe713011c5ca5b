import { useLocale, useTranslations } from "next-intl"
import { ItemBadge } from "@/components/follow-up/state-badge"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import type { Ledger } from "@/lib/follow-up/follow-up/rules/figures"
import { firstDueText, lampText } from "@/lib/follow-up/follow-up/rules/words"
import { itemPath } from "@/lib/follow-up/follow-up/schema/item"

/** The decisions of the series that are still followed up, as the ledger has them today. */
export function OpenDecisions({ day, lines }: Ledger) {
  const t = useTranslations("minutes")
  const followUp = useTranslations("followUp")
  const locale = useLocale()
  if (lines.length === 0) return null
  return (
    <Panel title={t("open.title")} aside={t("open.count", { count: lines.length })}>
      <ul className="m-0 list-none divide-y divide-line-2 p-0">
        {lines.map((line) => {
          const facts = [
            line.unit,
            line.owner,
            t("decision.dueOn", { due: line.due }),
            firstDueText(line, { t: followUp, locale, today: day }),
            line.lamp ? lampText(line.lamp, followUp) : "",
            line.sourceText,
          ]
          return (
            <li key={line.id} className="break-words px-4 py-2">
              <Link href={itemPath(line.id)} className="text-blue">
                {line.title}
              </Link>{" "}
              <ItemBadge line={line} t={followUp} />
              <p className="m-0 text-ink-2 text-sm">{facts.filter(Boolean).join(" · ")}</p>
            </li>
          )
        })}
      </ul>
    </Panel>
  )
}
