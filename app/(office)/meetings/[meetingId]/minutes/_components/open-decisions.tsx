import { useTranslations } from "next-intl"
import { Badge } from "@/components/ui/badge"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { type Item, itemPath } from "@/lib/follow-up/schema/item"

/** The decisions of the series that are still followed up, as they stand today. */
export function OpenDecisions({ items, today }: { items: readonly Item[]; today: string }) {
  const t = useTranslations("minutes")
  if (items.length === 0) return null
  return (
    <Panel title={t("open.title")} aside={t("open.count", { count: items.length })}>
      <ul className="m-0 list-none divide-y divide-line-2 p-0">
        {items.map(({ id, title, unit, owner, due, state, sourceText }) => {
          const standing = state === "done" ? "done" : due < today ? "overdue" : "atWork"
          return (
            <li key={id} className="break-words px-4 py-2">
              <Link href={itemPath(id)} className="text-blue">
                {title}
              </Link>{" "}
              <Badge mark tone={standing === "overdue" ? "seal" : "neutral"}>
                {t(`open.${standing}`)}
              </Badge>
              <p className="m-0 text-ink-2 text-sm">
                {[unit, owner, t("decision.dueOn", { due }), sourceText].filter(Boolean).join(" · ")}
              </p>
            </li>
          )
        })}
      </ul>
    </Panel>
  )
}
