import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { Badge } from "@/components/ui/badge"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { Tabs } from "@/components/ui/tabs"
import { officeDay } from "@/lib/core/directory/queries/today"
import { mayCreateEvent, mayReadOfficeDuty } from "@/lib/core/events/policy"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { archivesOfYear } from "@/lib/workflows/archive/queries/list"
import { archiveRulesOf } from "@/lib/workflows/archive/queries/stored"
import { archiveView } from "@/lib/workflows/archive/schema"
import { NameLink, type SearchParams } from "../../directory/_components/frame"
import { RulesDialog } from "./rules-dialog"

export async function generateMetadata() {
  return { title: (await getTranslations("archive"))("all") }
}

export default async function ArchivesPage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  if (!mayReadOfficeDuty(actor)) notFound()
  const t = await getTranslations("archive")
  const asked = archiveView.parse(await searchParams).year
  const when = { now: clock.now(), locale: await currentLocale() }
  const { years, year, rows } = await archivesOfYear(actor, await officeDay(when.now), when, asked)
  const tabs = years.map((own) => ({ href: `/year/archives?year=${own}`, label: String(own), here: own === year }))
  const lines = rows.map(({ id, title, startsOn, state, items, missing }) => ({
    key: id,
    cells: [
      <NameLink key="title" href={`/events/${id}/archive`}>
        {title}
      </NameLink>,
      startsOn,
      <Badge key="state" mark tone={state === "filed" ? "pine" : "amber"}>
        {state === "filed" ? t("filed", { count: items }) : t(state)}
      </Badge>,
      missing ?? "",
    ],
  }))
  return (
    <>
      <PageHead
        title={t("all")}
        lead={t("allLead")}
        actions={mayCreateEvent(actor) ? <RulesDialog rules={await archiveRulesOf()} /> : null}
      />
      {tabs.length > 0 ? <Tabs label={t("years")} tabs={tabs} /> : null}
      <Panel>
        {lines.length === 0 ? (
          <EmptyState title={t("none")}>{t("noneBody")}</EmptyState>
        ) : (
          <List label={t("all")} columns={[t("event"), t("columns.day"), t("state"), t("missing")]} rows={lines} />
        )}
      </Panel>
    </>
  )
}
