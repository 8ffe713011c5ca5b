import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { BodyRulesDialog } from "@/app/(office)/directory/bodies/[bodyId]/attendance/rules-dialog"
import { paperAddress } from "@/components/session/documents/paper-address"
import { ReportPanel } from "@/components/session/documents/report-panel"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { namedOptions, optionsFor } from "@/components/ui/field-group"
import { FileLink } from "@/components/ui/file-link"
import { Link } from "@/components/ui/link"
import { PageFilters } from "@/components/ui/list/filters"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { Callout, EmptyState, Panel } from "@/components/ui/panel"
import { bodyFor } from "@/lib/core/directory/queries/bodies"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { absencesFor } from "@/lib/day/absence-rules/queries/page-data"
import { countingTexts, proposalTexts } from "@/lib/day/absence-rules/rules/notes"
import { chosenSeries, seriesIn, seriesName, seriesTable } from "@/lib/day/absence-rules/rules/series"
import { attendanceStatistics } from "@/lib/day/absence-rules/rules/statistics"
import { absenceRuleText, knownDate, periodText } from "@/lib/day/absence-rules/rules/words"
import { periodInput, seriesInput } from "@/lib/day/absence-rules/schema/inputs"
import type { NamedPerson } from "@/lib/day/attendance/queries/page-data"
import { unclosedMeetings } from "@/lib/day/attendance/queries/unclosed"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { AbsenceRulesForm, EnterRecords } from "./forms"
import { NoteList } from "./note-list"

export async function generateMetadata() {
  return { title: (await getTranslations("absenceRules"))("title") }
}

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<{ period?: unknown; series?: unknown }> }

export default async function AbsencesPage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  const pageData = (await absencesFor(actor, eventId, clock.now())) ?? notFound()
  const locale = await currentLocale()
  const t = wordsFor(locale, "absenceRules")
  const years = [...new Set(pageData.records.map(({ date }) => date.slice(0, 4)))].reverse()
  const asked = await searchParams
  const period = periodInput.catch(years[0] ?? pageData.today.slice(0, 4)).parse(asked.period)
  const allSeries = seriesIn(pageData.records, period)
  const chosen = chosenSeries(allSeries, seriesInput.catch("").parse(asked.series), pageData)
  const series = chosen?.key ?? ""
  const { people, byGroup, byPerson } = attendanceStatistics(
    pageData.people,
    chosen?.records ?? [],
    period,
    t,
    assemblyOf(pageData.event),
  )
  const unclosed = await unclosedMeetings([eventId])
  const withheld = pageData.withheld.length
  const keepsBody = pageData.body !== null && (await bodyFor(actor, pageData.body.id)) !== null
  const persons = new Map(pageData.people.map((person) => [person.personId, person]))
  const link = (person: NamedPerson | undefined) => (
    <Link href={`/events/${eventId}/absences/${person?.id}`} className="inline-block min-h-6 font-medium text-blue">
      {person?.name}
    </Link>
  )
  const rows = pageData.proposals.map((proposal) => {
    const { key, person, rule, evidence, decision } = proposal
    const outcome = decision?.outcome ?? "pending"
    const state = (
      <Badge key="state" mark tone={outcome === "pending" ? "amber" : "pine"}>
        {t(`outcome.${outcome}`)}
      </Badge>
    )
    return {
      key: `${person} ${key}`,
      cells: [
        link(persons.get(person)),
        <div key="rule" className="min-w-64 max-w-xl">
          {absenceRuleText(rule, t, locale)}
          <NoteList title={t("assumptions")} texts={proposalTexts(proposal, t, locale)} />
        </div>,
        evidence.map(knownDate).at(-1),
        t(`outcome.${rule.action}`),
        state,
      ],
    }
  })
  return (
    <>
      <PageHead
        title={t("title")}
        lead={t("lead")}
        actions={
          <>
            {pageData.body && keepsBody ? <BodyRulesDialog body={pageData.body} /> : null}
            <AbsenceRulesForm pageData={pageData} />
            <LinkButton href={`/events/${eventId}/absences/import`}>{t("import.title")}</LinkButton>
            <EnterRecords pageData={pageData} />
          </>
        }
      />
      <div className="mb-4 flex flex-col gap-4 empty:hidden">
        {withheld > 0 ? <Callout tone="amber" title={t("withheld", { count: withheld })} /> : null}
        {unclosed.map(({ meetingId, title }) => (
          <Callout key={meetingId} tone="amber" title={t("notClosed", { title })} />
        ))}
      </div>
      {years.length === 0 ? (
        <EmptyState title={t("none")}>{t("noneBody")}</EmptyState>
      ) : (
        <div className="flex flex-col gap-4">
          <Panel title={t("proposals")} aside={t("proposalsLead")}>
            <List
              label={t("proposals")}
              columns={[t("column.name"), t("column.rule"), t("column.last"), t("column.action"), t("decide.outcome")]}
              rows={rows}
              empty={t("noProposals")}
            />
          </Panel>
          <NoteList title={t("counting")} texts={countingTexts(pageData.records, pageData.ruleSets, t, locale)} />
          <PageFilters>
            <SelectField name="period" label={t("period")} defaultValue={period}>
              {optionsFor(
                years.flatMap((year) => [year, `${year}-1`, `${year}-2`]),
                (choice) => periodText(choice, t),
              )}
            </SelectField>
            <SelectField key={period} name="series" label={t("series.title")} defaultValue={series}>
              {namedOptions(allSeries.map((each) => ({ id: each.key, name: seriesName(each, t) })))}
            </SelectField>

            <FileLink href={paperAddress(eventId, "absences", { paper: "statistics", period, series })}>
              {t("publishable")}
            </FileLink>
            <FileLink href={paperAddress(eventId, "absences", { paper: "statistics", period, series, format: "xlsx" })}>
              {t("excel")}
            </FileLink>
            <FileLink href={paperAddress(eventId, "absences", { paper: "records", period, format: "xlsx" })}>
              {t("import.export")}
            </FileLink>
          </PageFilters>
          {allSeries.length > 1 ? <ReportPanel table={seriesTable(allSeries, t)} /> : null}
          {byGroup ? <ReportPanel table={byGroup} /> : null}
          <ReportPanel table={byPerson} first={(_, row) => link(people[row])} />
        </div>
      )}
    </>
  )
}
