import { officialDay } from "@/lib/kernel/official/dates"
import type { PaperGap } from "@/lib/kernel/official/gaps"
import { gapMark } from "@/lib/kernel/official/text"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportBars, ReportPaper, ReportTable } from "@/lib/session/documents/schema/report"
import type { YearFigures } from "../rules/figures"
import { classText, listedNumber, type ReplyWords, stateText } from "../rules/words"

/** The units with most items that the chart shows. The table has them all. */
const UNITS_CHARTED = 15
const UNIT_COLUMNS = ["handed", "answered", "inTime", "overdue", "satisfied", "again", "timeRate"] as const

/** A part of the report. The page and the paper both show these, so that their figures cannot differ. */
export type ReportSection = {
  readonly title: string
  readonly text: string
  readonly charts: readonly ReportBars[]
  readonly tables: readonly ReportTable[]
}

const percent = (part: number, whole: number): string =>
  whole === 0 ? "—" : `${Math.round((1000 * part) / whole) / 10}%`

/** `only`: the sentence that takes its place when it has one bar, which compares nothing. */
type Chart = { readonly title: string; readonly bars: ReportBars["bars"]; readonly only: string }

const charted = (title: string, text: string, charts: readonly Chart[]): ReportSection => ({
  title,
  text: [text, ...charts.map(({ bars, only }) => (bars.length === 1 ? only : ""))].join(""),
  charts: charts.filter(({ bars }) => bars.length > 1).map(({ title, bars }) => ({ kind: "bars", title, bars })),
  tables: [],
})

function overview({ items, byUnit, bySubject }: YearFigures, { t }: ReplyWords): ReportSection {
  const counts = { ...items, suggestions: items.all - items.motions, units: byUnit.length }
  const subject = bySubject[0]?.key
  return charted(t("report.overview"), t("report.overviewText", counts), [
    {
      title: t("report.bySubject"),
      bars: bySubject.map(({ key, count }) => ({ label: key || t("report.noSubject"), count })),
      only: subject ? t("report.only.subject", { subject }) : "",
    },
    {
      title: byUnit.length > UNITS_CHARTED ? t("report.byTopUnits", { count: UNITS_CHARTED }) : t("report.byUnit"),
      bars: byUnit.slice(0, UNITS_CHARTED).map(({ unit, handed }) => ({ label: unit, count: handed })),
      only: t("report.only.unit", { unit: byUnit[0]?.unit ?? "" }),
    },
  ])
}

function results({ items, replies, byClass, byRating }: YearFigures, words: ReplyWords): ReportSection {
  const { t } = words
  const rates = {
    itemRate: percent(items.answered, items.all),
    timeRate: percent(replies.inTime, replies.due),
    satisfiedRate: percent(replies.satisfied, replies.rated),
  }
  const letter = byClass[0]?.key
  const rating = byRating[0]?.key
  const counts = { ...replies, items: items.answered, differs: String(replies.answered !== items.answered) }
  return charted(t("report.results"), t("report.resultsText", { ...counts, ...rates }), [
    {
      title: t("report.byClass"),
      bars: byClass.map(({ key, count }) => ({ label: key ? classText(key, words) : t("report.noClass"), count })),
      only: letter ? t("report.only.class", { letter }) : "",
    },
    {
      title: t("report.byRating"),
      bars: byRating.map(({ key, count }) => ({ label: t(key ? `ratings.${key}` : "rating.none"), count })),
      only: rating ? t("report.only.rating", { rating: t(`ratings.${rating}`) }) : "",
    },
  ])
}

/** A section with nothing to report is left out. */
export function reportSections(figures: YearFigures, words: ReplyWords): ReportSection[] {
  const { t } = words
  const { today, keyItems, overdue, promises, byUnit, replies } = figures
  const head = [
    [t("fields.number"), 4],
    [t("fields.title"), 18],
    [t("unit"), 9],
  ] as const
  const section = (title: string, text: string, table?: ReportTable): ReportSection => ({
    title,
    text,
    charts: [],
    tables: table && table.rows.length > 0 ? [table] : [],
  })
  const sections = [
    overview(figures, words),
    results(figures, words),
    keyItems.length > 0 &&
      section(
        t("report.key"),
        t("report.keyText", { count: new Set(keyItems.map(({ item }) => item.id)).size }),
        reportTable(
          "",
          [...head, [t("key.leader"), 5], [t("state"), 6]],
          keyItems.map((handling) => {
            const { item, unitName } = handling
            return [
              listedNumber(item, t),
              item.title,
              unitName,
              item.key?.name ?? "",
              stateText(handling, today, words),
            ]
          }),
        ),
      ),
    promises.all > 0 && section(t("report.promises"), t("report.promisesText", promises)),
    overdue.length > 0 &&
      section(
        t("report.overdue"),
        t("report.overdueText", { count: overdue.length }),
        reportTable(
          "",
          [...head, [t("fields.dueOn"), 9]],
          overdue.map(({ item, unitName, dueOn }) => [listedNumber(item, t), item.title, unitName, dueOn]),
        ),
      ),
    byUnit.length > 0 &&
      section(
        t("report.units"),
        t("report.method"),
        reportTable(
          "",
          [[t("unit"), 12], ...UNIT_COLUMNS.map((column) => [t(`report.columns.${column}`), 5] as const)],
          byUnit.map((unit) => [
            unit.unit,
            ...UNIT_COLUMNS.map((column) => (column === "timeRate" ? percent(unit.inTime, unit.due) : unit[column])),
          ]),
        ),
      ),
    section(
      t("report.next"),
      t("report.nextText", {
        unanswered: replies.handed - replies.answered,
        unrated: replies.toRate,
        rejected: replies.rated - replies.satisfied,
        promises: promises.open,
      }),
    ),
  ]
  return sections
    .filter((part) => part !== false)
    .map((part, at) => ({
      ...part,
      title: t("report.section", { number: String(at + 1), heading: part.title }),
    }))
}

export const reportGaps = (office: string, t: ReplyWords["t"]): PaperGap[] =>
  office ? [] : [{ sentence: t("report.noOffice"), href: "/rooms/settings" }]

/** 建议办理情况报告, as the office hands it to the standing committee. Its figures are those of `today`. */
export function reportPaper(
  { year, today, office }: { readonly year: number; readonly today: string; readonly office: string },
  sections: readonly ReportSection[],
  { t, locale }: ReplyWords,
): ReportPaper {
  const date = officialDay(today, locale)
  return {
    title: t("paper.report", { year: String(year) }),
    subtitle: "",
    official: true,
    gaps: reportGaps(office, t),
    blocks: [
      { kind: "addressee", text: t("report.addressee") },
      { kind: "text", text: t("report.opening", { year: String(year), date }) },
      ...sections.flatMap((section) => [
        { kind: "heading" as const, text: section.title },
        { kind: "text" as const, text: section.text },
        ...section.charts,
        ...section.tables,
      ]),
      { kind: "text", text: t("report.ending") },
      { kind: "closing", issuer: office || gapMark(t("report.office")), date },
    ],
  }
}
