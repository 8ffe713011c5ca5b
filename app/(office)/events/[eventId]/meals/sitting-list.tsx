import { useLocale, useTranslations } from "next-intl"
import { Badge } from "@/components/ui/badge"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { EmptyState, Panel } from "@/components/ui/panel"
import type { MealPageData } from "@/lib/logistics/meals/queries/meals"
import { differenceOf, orderState } from "@/lib/logistics/meals/rules/orders"
import { sittingHours, sittingTitle } from "@/lib/logistics/meals/rules/words"
import type { CountedSitting } from "@/lib/logistics/meals/schema"
import { ChoiceForm } from "./people"
import { SittingForm } from "./sitting-forms"

const COUNTED = ["total", "halal", "vegetarian", "other", "packed"] as const
const TONES = { open: "neutral", ordered: "pine", changed: "amber" } as const

/** Where a sitting stands: with the kitchen, or afterwards against what was eaten. */
export function SittingState({ sitting, now }: { sitting: CountedSitting; now: number }) {
  const t = useTranslations("meals")
  const difference = differenceOf(sitting)
  if (difference) {
    const sign = difference.heads === 0 ? "same" : difference.heads > 0 ? "more" : "fewer"
    return (
      <Badge tone="blue">
        {t("servedState", { served: difference.served, sign, count: Math.abs(difference.heads) })}
      </Badge>
    )
  }
  if (sitting.cancelled && !sitting.ordered) return <Badge>{t("cancelled")}</Badge>
  if (sitting.to <= now) return <Badge>{t("servedMissing")}</Badge>
  const state = orderState(sitting)
  return (
    <Badge mark tone={TONES[state]}>
      {t(`states.${state}`)}
    </Badge>
  )
}

export function SittingList({ pageData }: { pageData: MealPageData }) {
  const t = useTranslations("meals")
  const locale = useLocale()
  const { event, sittings, mayPlan, now } = pageData
  const rows = sittings.map((sitting) => ({
    key: sitting.id,
    cells: [
      <Link key="name" href={`?sitting=${sitting.id}#sitting`} className="inline-block min-h-6 text-blue">
        {sittingTitle(sitting, event.zone, locale)}
      </Link>,
      sittingHours(sitting, event.zone, locale),
      sitting.place,
      t(`styles.${sitting.style}`),
      ...COUNTED.map((key) => sitting.planned[key]),
      <SittingState key="state" sitting={sitting} now={now} />,
    ],
  }))
  const columns = [
    t("name"),
    t("hours"),
    t("place"),
    t("style"),
    ...COUNTED.map((key) => t(`portions.${key}`)),
    t("state"),
  ]
  const actions = (
    <>
      {sittings.length > 0 ? <ChoiceForm pageData={pageData} /> : null}
      <SittingForm pageData={pageData} />
    </>
  )
  return (
    <Panel title={t("plan")} actions={mayPlan && actions}>
      {rows.length > 0 ? (
        <List fixed label={t("plan")} columns={columns} rows={rows} />
      ) : (
        <EmptyState title={t("none")}>{t("noneNext")}</EmptyState>
      )}
    </Panel>
  )
}
