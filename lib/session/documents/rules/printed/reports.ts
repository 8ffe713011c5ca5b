import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Locale, localeOf } from "@/lib/kernel/locale"
import type { PrintedContents, PrintedRecord } from "../../schema/printed"
import type { OutdatedReport, ReportKind } from "../../schema/printed-reports"
import type { PersonalReport, ReportFormat, ReportPaper } from "../../schema/report"
import { reportSheets } from "../report"

type Sheet = Extract<PrintedContents, { kind: "seats" }>

/** The hash of all that a report says, without its draft mark. `deadNames`: those whom its head names as having died. */
export function reportDigest(report: ReportPaper, format: ReportFormat, deadNames: readonly string[] = []): string {
  const { title, subtitle, gaps = [], blocks } = report
  const shown =
    format === "xlsx"
      ? reportSheets(report)
      : [title, subtitle, deadNames, gaps.map(({ sentence }) => sentence), blocks]
  return fingerprint(JSON.stringify(shown))
}

/** What is recorded of a report. It is compared in the language and the format in which it was printed. */
export const reportContents = (digest: string, locale: Locale, format: ReportFormat): Sheet => ({
  format: 2,
  kind: "seats",
  section: "",
  seats: [],
  choices: { locale, format },
  digest,
})

export const localeOfPrint = ({ contents }: PrintedRecord): Locale => localeOf(contents?.choices.locale ?? "")

/** A Word file says the same as a PDF. */
export const formatOfPrint = ({ contents }: PrintedRecord): ReportFormat =>
  contents?.choices.format === "xlsx" ? "xlsx" : "pdf"

/** The newest print of each kind for each meeting. `prints`: newest first. */
export const newestPrints = <Print extends PrintedRecord>(prints: readonly Print[]): Print[] =>
  [...groupedBy(prints, ({ kind, meetingId }) => `${kind} ${meetingId}`).values()].flatMap((own) => own.slice(0, 1))

const pagesDigest = ({ build }: PersonalReport, id: string): string => reportDigest(build([id]), "pdf")

/**
 * The pages to print, with the record of a hash for each person. Null if there are none, and nothing is replaced. `of`: one person, or "" for all.
 * `replaces`: the outdated pages. If one of those people has no pages any more, only a print for all can replace theirs.
 */
export function selectPages(
  personal: PersonalReport,
  locale: Locale,
  { of, replaces }: { readonly of: string; readonly replaces?: readonly string[] },
): { ids: readonly string[]; report: ReportPaper; contents: PrintedContents } | null {
  const replaced = replaces?.every((id) => personal.ids.includes(id)) ? replaces : undefined
  const wanted = of === "" ? replaced : [of]
  const ids = personal.ids.filter((id) => wanted?.includes(id) ?? true)
  if (ids.length === 0 && !replaces) return null
  const seats = ids.map((id): Sheet["seats"][number] => [id, "", "", pagesDigest(personal, id)])
  const choices: Sheet["choices"] = wanted ? { locale, part: "some" } : { locale }
  return { ids, report: personal.build(ids), contents: { format: 2, kind: "seats", section: "", seats, choices } }
}

/**
 * Compares each person's pages with the newest print that had them. A print for all is also outdated by a person who has gained
 * or lost pages. `prints`: those of this kind, newest first. `reportFor`: today's report in a print's language, as of its time.
 */
export function findOutdatedPages(
  kind: ReportKind,
  prints: readonly PrintedRecord[],
  reportFor: (print: PrintedRecord) => PersonalReport,
): OutdatedReport[] {
  const differs = new Map<string, boolean>()
  for (const print of prints) {
    if (print.contents?.kind !== "seats") continue
    const isForAll = print.contents.choices.part === undefined
    const printed = new Map(print.contents.seats.map(([id, , , hash]) => [id, hash]))
    if (!isForAll && [...printed.keys()].every((id) => differs.has(id))) continue
    const report = reportFor(print)
    for (const id of [...printed.keys(), ...(isForAll ? report.ids : [])])
      if (!differs.has(id))
        differs.set(id, printed.get(id) !== (report.ids.includes(id) ? pagesDigest(report, id) : undefined))
    if (isForAll) break
  }
  const people = [...differs.keys()].filter((id) => differs.get(id))
  return people.length > 0 ? [{ kind, people }] : []
}
