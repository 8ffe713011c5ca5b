import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"
import { PageHead } from "@/components/ui/page-head"
import { Provisional } from "@/components/ui/provisional"
import { Tabs } from "@/components/ui/tabs"
import { officeDay } from "@/lib/core/directory/queries/today"
import { dayAfter } from "@/lib/kernel/when/days"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { yearPageData } from "@/lib/workflows/year/queries/page-data"
import { linesWithin, periodAround, yearOfDay } from "@/lib/workflows/year/rules/periods"
import { periodWords } from "@/lib/workflows/year/rules/words"
import { FIRST_YEAR, LAST_YEAR, yearView } from "@/lib/workflows/year/schema"
import type { SearchParams } from "../directory/_components/frame"
import { addressOf } from "./_components/address"
import { LineDialog } from "./_components/line-dialog"
import { pointsOf } from "./_components/line-list"
import { PeriodView, YearView } from "./_components/views"

export async function generateMetadata() {
  return { title: (await getTranslations("year"))("title") }
}

const VIEWS = ["year", "quarter", "month", "week"] as const

export default async function YearPage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  const now = clock.now()
  const today = await officeDay(now)
  const { span, day: asked = today } = yearView.parse(await searchParams)
  const period = periodAround(span, asked)
  const year = yearOfDay(asked)
  const pageData = await yearPageData(actor, year, now)
  if (!pageData) notFound()
  const locale = await currentLocale()
  const t = wordsFor(locale, "year")
  const words = { t, locale }
  const day = period.from <= today && today <= period.until ? today : asked
  const lines = linesWithin(period, pageData.lines)
  const paper = `/year/paper?span=${span}&day=${day}`
  const { adoptedOn } = pageData.plan
  const lead = pageData.lines.length > 0 && (
    <>
      {t("tally", { all: lines.length, done: lines.filter(({ state }) => state === "done").length })} ·{" "}
      {adoptedOn ? t("adopted", { day: adoptedOn }) : t("draft")}
      <Provisional years={pageData.provisional} />
    </>
  )
  const actions = (
    <>
      {span === "year" && lines.length > 0 ? (
        <FileLink href={`${paper}&paper=sheet`}>{t("printSheet")}</FileLink>
      ) : null}
      {lines.length > 0 ? <FileLink href={paper}>{t("printList")}</FileLink> : null}
      {lines.length > 0 ? <FileLink href={`${paper}&format=xlsx`}>{t("export")}</FileLink> : null}
      {pageData.mayPlan && pageData.lines.length > 0 ? (
        <LinkButton href={`/year/propose?day=${day}`}>{t("proposeMore")}</LinkButton>
      ) : null}
      {pageData.mayPlan ? (
        <LineDialog line={{ id: newId(), year, span, day }} bodies={pageData.bodies} points={pointsOf(pageData)} />
      ) : null}
    </>
  )
  const neighbours = [dayAfter(period.from, -1), dayAfter(period.until, 1)].map((own) => periodAround(span, own))
  const name = { year: String(year), period: periodWords(period, words) }
  const View = span === "year" ? YearView : PeriodView
  return (
    <>
      <PageHead
        title={span === "year" ? t("planOf", { year: name.year }) : t("planOfPeriod", name)}
        lead={lead}
        actions={actions}
      />
      <div className="flex flex-wrap items-start justify-between gap-x-4">
        <Tabs
          label={t("span")}
          tabs={VIEWS.map((view) => ({
            href: addressOf({ span: view, from: day }),
            label: t(`spans.${view}`),
            here: view === span,
          }))}
        />
        <div className="no-print mb-3 flex flex-wrap gap-2">
          {neighbours.map((other, at) =>
            yearOfDay(other.from) < FIRST_YEAR || yearOfDay(other.from) > LAST_YEAR ? null : (
              <LinkButton key={other.from} href={addressOf(other)}>
                {at === 0 ? `← ${periodWords(other, words)}` : `${periodWords(other, words)} →`}
              </LinkButton>
            ),
          )}
        </div>
      </div>
      <div className="grid gap-4">
        <View period={period} pageData={pageData} words={words} />
      </div>
    </>
  )
}
