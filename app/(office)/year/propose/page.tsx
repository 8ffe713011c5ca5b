import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { Provisional } from "@/components/ui/provisional"
import { officeDay } from "@/lib/core/directory/queries/today"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { proposalPageData } from "@/lib/workflows/year/queries/proposal"
import { periodAround, yearOfDay } from "@/lib/workflows/year/rules/periods"
import { basisWords, whenWords } from "@/lib/workflows/year/rules/words"
import { LINE_SOURCES, yearView } from "@/lib/workflows/year/schema"
import type { SearchParams } from "../../directory/_components/frame"
import { addressOf } from "../_components/address"
import { Warnings } from "../_components/line-list"
import { AdoptForm } from "./adopt-form"
import { RhythmPanel } from "./rhythm-panel"

export async function generateMetadata() {
  return { title: (await getTranslations("year"))("propose") }
}

export default async function ProposePage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  const now = clock.now()
  const locale = await currentLocale()
  const day = yearView.parse(await searchParams).day ?? (await officeDay(now))
  const year = yearOfDay(day)
  const pageData = await proposalPageData(actor, year, { now, locale })
  if (!pageData) notFound()
  const t = wordsFor(locale, "year")
  const words = { t, locale }
  const back = addressOf(periodAround("year", day))
  const groups = LINE_SOURCES.map((source) => ({
    source,
    lines: pageData.lines.filter((line) => line.source === source),
  }))
  const lead = (
    <>
      {t("proposeLead")}
      <Provisional years={pageData.provisional} />
    </>
  )
  return (
    <>
      <PageHead
        title={t("proposalOf", { year: String(year) })}
        lead={lead}
        actions={<LinkButton href={back}>{t("back")}</LinkButton>}
      />
      <div className="grid gap-4">
        <RhythmPanel bodies={pageData.bodies} words={words} />
        {pageData.lines.length === 0 ? (
          <Panel>
            <EmptyState title={t("nothingToPropose")} />
          </Panel>
        ) : (
          <AdoptForm year={year} back={back}>
            {groups
              .filter(({ lines }) => lines.length > 0)
              .map(({ source, lines }) => (
                <Panel key={source} title={t(`sources.${source}`)} aside={t("count", { count: lines.length })}>
                  <div className="grid py-1 lg:grid-cols-2">
                    {lines.map((line) => (
                      <label key={line.id} className="flex min-w-0 items-start gap-3 px-4 py-1.5">
                        <input
                          type="checkbox"
                          name="origins[]"
                          value={line.id}
                          defaultChecked
                          className="mt-1 h-4 w-4 flex-none accent-seal"
                        />
                        <span className="min-w-0 break-words">
                          {line.title}
                          <span className="block text-ink-2 text-sm">
                            {[whenWords(line, words), basisWords(line, words)].filter(Boolean).join(" · ")}
                          </span>
                          <Warnings line={line} words={words} />
                        </span>
                      </label>
                    ))}
                  </div>
                </Panel>
              ))}
          </AdoptForm>
        )}
      </div>
    </>
  )
}
