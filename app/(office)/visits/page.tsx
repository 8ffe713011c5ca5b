import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { z } from "zod"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { officeDay } from "@/lib/core/directory/queries/today"
import { maySetQuotas } from "@/lib/logistics/costs/policy"
import { mayCreateVisits, mayReadVisits } from "@/lib/logistics/visits/policy"
import { type VisitLine, visitList } from "@/lib/logistics/visits/queries/list"
import { standardsOf } from "@/lib/logistics/visits/queries/surroundings"
import { daysText } from "@/lib/logistics/visits/rules/words"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { NewVisit } from "./going-dialogs"
import { StandardsPanel } from "./standards-panel"
import { StateBadge } from "./state-badge"

const shown = z.object({
  closed: z.string().optional().catch(undefined),
  page: z.coerce.number().int().min(1).max(100_000).catch(1),
})

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("visits"))("title") }
}

async function VisitTable({ label, lines, page }: { label: string; lines: readonly VisitLine[]; page: number }) {
  const [t, locale] = await Promise.all([getTranslations("visits"), currentLocale()])
  const rows = lines.map((line) => ({
    key: line.id,
    values: [undefined, undefined, line.startsOn, undefined, undefined, t(`states.${line.state}`)],
    cells: [
      <Link key="title" href={`/visits/${line.id}`} className="font-medium text-blue">
        {line.title}
      </Link>,
      t(`kinds.${line.kind}`),
      daysText(line, locale),
      line.visitors,
      line.handlerName,
      <StateBadge key="state" state={line.state} late={line.approvedLate} owedFen={line.owedFen} />,
    ],
  }))
  const columns = [t("name"), t("list.kind"), t("days"), t("list.visitors"), t("handler"), t("list.state")]
  return <List opensAt={{ page }} label={label} columns={columns} rows={rows} />
}

export default async function VisitsPage({ searchParams }: { searchParams: Promise<unknown> }) {
  const actor = await requireActor()
  if (!mayReadVisits(actor)) notFound()
  const { closed: turnsClosed, page } = shown.parse(await searchParams)
  const openPage = turnsClosed ? 1 : page
  const closedPage = turnsClosed ? page : 1
  const [open, closed, standards, today, t] = await Promise.all([
    visitList(actor, "open"),
    visitList(actor, "closed"),
    standardsOf(),
    officeDay(clock.now()),
    getTranslations("visits"),
  ])
  const mayCreate = mayCreateVisits(actor)
  return (
    <>
      <PageHead
        title={t("title")}
        lead={t("list.lead")}
        actions={
          mayCreate ? (
            <>
              <NewVisit kind="inspection" />
              <NewVisit kind="reception" />
            </>
          ) : null
        }
      />
      <div className="grid gap-4">
        <Panel title={t("list.open")}>
          {open.length > 0 ? (
            <VisitTable label={t("list.open")} lines={open} page={openPage} />
          ) : (
            <EmptyState title={t("list.none")}>{t(mayCreate ? "list.noneHint" : "list.noneAsk")}</EmptyState>
          )}
        </Panel>
        {closed.length > 0 ? (
          <Panel title={t("list.closed")}>
            <VisitTable label={t("list.closed")} lines={closed} page={closedPage} />
          </Panel>
        ) : null}
        <StandardsPanel standards={standards} maySet={maySetQuotas(actor)} today={today} />
      </div>
    </>
  )
}
