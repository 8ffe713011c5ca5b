import type { Say } from "next-intl"
import type { z } from "zod"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { keptForExport } from "@/lib/core/imports/rules/kept"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { unclosedMeetings } from "@/lib/day/attendance/queries/unclosed"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officialDay } from "@/lib/kernel/official/dates"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportBlock, ReportPaper } from "@/lib/session/documents/schema/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { type AbsencePageData, absencesFor } from "../queries/page-data"
import { occasionOf } from "../rules/from-registers"
import { proposalTexts } from "../rules/notes"
import { chosenSeries, seriesIn, seriesName } from "../rules/series"
import { attendanceStatistics, inPeriod } from "../rules/statistics"
import { absenceRuleText, conversionTexts, knownDateText, periodText, recordTable } from "../rules/words"
import type { absencePaperInput } from "../schema/inputs"

/** 情况说明: for each proposal the rule, every date with its evidence, the person's words and the decision. */
function statementOfFacts(
  { people: [person], proposals, withheld }: AbsencePageData,
  t: Say<"absenceRules">,
  locale: Locale,
): ReportPaper | null {
  if (!person || proposals.length === 0) return null
  const blocks = proposals.flatMap((proposal): ReportBlock[] => {
    const { rule, ruleSet, evidence, decision } = proposal
    const toCheck = proposalTexts(proposal, t, locale)
    const facts: [string, string][] = [
      [t("column.source"), [ruleSet.source, ...conversionTexts(ruleSet, t, locale)].join("\n")],
      [t("column.action"), t(`outcome.${rule.action}`)],
    ]
    if (toCheck.length > 0) facts.push([t("assumptions"), toCheck.join("\n")])
    return [
      { kind: "heading", text: t("paper.rule", { rule: absenceRuleText(rule, t, locale) }) },
      { kind: "facts", rows: facts },
      recordTable("", evidence, t, (day) => knownDateText(day, t, locale)),
      reportTable(
        "",
        [
          [t("decide.statement"), 3],
          [t("decide.outcome"), 2],
        ],
        [
          decision
            ? [
                decision.statement,
                [t(`outcome.${decision.outcome}`), decision.deciders, officialDay(decision.decidedOn, locale)].join(
                  "\n",
                ),
              ]
            : ["\n\n\n", ""],
        ],
        { handwritten: true },
      ),
    ]
  })
  return {
    official: true,
    title: t("paper.statement", { name: person.name }),
    subtitle: [person.groupName, person.unit].filter(Boolean).join(" · "),
    blocks: [
      { kind: "text", text: t("paper.caveat") },
      ...(withheld.length > 0 ? [{ kind: "text", text: t("withheldOne") } as const] : []),
      ...blocks,
      {
        kind: "signatures",
        labels: [t("paper.signPerson"), t("paper.signClerk"), t("decide.deciders"), t("column.date")],
      },
    ],
  }
}

const EXPORTED = [
  "name",
  "unit",
  "group",
  "date",
  "meeting",
  "category",
  "standing",
  "approved",
  "reason",
  "askedOn",
] as const

/** What was entered in this event for a period, in the columns that the import reads. `people`: those whom it names. */
function enteredRecords({ event, people, records }: AbsencePageData, period: string, t: Say<"absenceRules">) {
  const persons = new Map(people.map((person) => [person.personId, person]))
  const own = records.flatMap(({ keptColumns = [], ...record }) => {
    const person = persons.get(record.person)
    return person && record.entered?.eventId === event.id && inPeriod(record, period)
      ? [{ record, person, keptColumns }]
      : []
  })
  const further = keptForExport(own)
  const rows = own.map((each) => {
    const { date, meeting, category, standing, approved, reason, askedOn } = each.record
    const { name, unit, groupName } = each.person
    const approval = standing === "present" ? "" : t(approved ? "import.approved" : "import.refused")
    const stated = [t(`category.${category}`), t(`standing.${standing}`), approval, reason, askedOn]
    return [name, unit, groupName, date, meeting, ...stated, ...further.map(({ cell }) => cell(each))]
  })
  const headings = [...EXPORTED.map((field) => t(`fields.${field}`)), ...further.map(({ header }) => header)]
  const blocks = [
    reportTable(
      "",
      headings.map((heading) => [heading, 8] as const),
      rows,
    ),
  ]
  const report: ReportPaper = { title: t("import.exported"), subtitle: periodText(period, t), landscape: true, blocks }
  return { report, people: [...new Set(own.map(({ person }) => person.id))] }
}

/** A statement of facts, or the statistics or the entered records of a period. Refusals: no_such_event, nothing_to_print. */
export async function printAbsences(
  actor: UserActor,
  input: z.output<typeof absencePaperInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const pageData = await absencesFor(
    actor,
    input.eventId,
    when.now,
    input.paper === "statement" ? input.person : undefined,
  )
  if (!pageData) return refuse({ code: "no_such_event" })
  const t = wordsFor(when.locale, "absenceRules")
  if (input.paper === "statement") {
    const report = statementOfFacts(pageData, t, when.locale)
    return report
      ? handOutReport(actor, pageData.event, { report, format: input.format, people: [input.person] }, when)
      : refuse({ code: "nothing_to_print" })
  }
  const period = input.period ?? pageData.today.slice(0, 4)
  if (input.paper === "records") {
    const entered = enteredRecords(pageData, period, t)
    return entered.people.length > 0
      ? handOutReport(actor, pageData.event, { ...entered, format: input.format }, when)
      : refuse({ code: "nothing_to_print" })
  }
  const series = chosenSeries(seriesIn(pageData.records, period), input.series, pageData)
  const assembly = assemblyOf(pageData.event)
  const { people, byGroup, byPerson } = attendanceStatistics(
    pageData.people,
    series?.records ?? [],
    period,
    t,
    assembly,
  )
  if (!series || people.length === 0) return refuse({ code: "nothing_to_print" })
  const notes = (await unclosedMeetings([input.eventId]))
    .filter(({ kind }) => occasionOf(kind) === series.category)
    .filter(({ startsAt }) => inPeriod({ date: dayOf(startsAt, pageData.event.zone) }, period))
    .map(({ title }): ReportBlock => ({ kind: "text", text: t("notClosed", { title }) }))
  const report = {
    title: t("paper.statistics", { period: periodText(period, t) }),
    subtitle: [(await officeSettingsOf()).name, seriesName(series, t)].filter(Boolean).join(" · "),
    blocks: byGroup ? [...notes, byGroup, byPerson] : [...notes, byPerson],
  }
  return handOutReport(
    actor,
    pageData.event,
    { report, format: input.format, people: people.map(({ id }) => id) },
    when,
  )
}
