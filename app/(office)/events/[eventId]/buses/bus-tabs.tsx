import { useTranslations } from "next-intl"
import { Tabs } from "@/components/ui/tabs"
import type { BusPageData } from "@/lib/logistics/buses/queries/page-data"

/** Between the buses and the pick-ups, for those who may see both. */
export function BusTabs({
  pageData: { event, seesNeeds },
  shown,
}: {
  pageData: BusPageData
  shown: "buses" | "arrivals"
}) {
  const t = useTranslations("buses")
  const href = `/events/${event.id}/buses`
  const tabs = [
    { href, label: t("shuttles"), here: shown === "buses" },
    { href: `${href}/arrivals`, label: t("arrivals.title"), here: shown === "arrivals" },
  ]
  return seesNeeds ? <Tabs label={t("parts")} tabs={tabs} /> : null
}
