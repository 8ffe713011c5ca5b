import { type HandedOut, handOutRecord, recordHandOut } from "@/lib/core/audit/store"
import { deadBefore } from "@/lib/core/directory/queries/deaths"
import { mayTakeFiles } from "@/lib/core/events/policy"
import type { EventHead } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import { type Locale, languageOf } from "@/lib/kernel/locale"
import { weekdaysInWords } from "@/lib/kernel/official/reworded"
import { paragraphsOf } from "@/lib/kernel/official/text"
import { titleLines, titleWords } from "@/lib/kernel/official/title"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { momentLabel } from "@/lib/kernel/zoned"
import { aside, runAside } from "@/lib/platform/aside"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { fitColumns } from "../rules/fit-columns"
import { fitToPrint } from "../rules/fit-to-print"
import { fingerprintReport, reportSheets } from "../rules/report"
import type { DocumentHead } from "../schema"
import type { PrintedReport, ReportFormat, ReportPaper } from "../schema/report"
import { hasWordFile, reportDocx } from "../templates/word/report"
import { CONTENT_TYPES, type PrintedFile, type PrintRefusal } from "./print"
import { type PrintToRecord, recordPrint } from "./print-record"

/** `sameAs`: the mark of an earlier print. A paper that would now say something else is refused. */
export type PrintMoment = { readonly now: Date; readonly locale: Locale; readonly sameAs?: string }

type Given = {
  readonly report: ReportPaper
  readonly format?: ReportFormat
  /** Participation ids of those it names. */
  readonly people: readonly string[]
  /** The published version it rests on. */
  readonly version?: number
  /** What the footer says instead of that version. */
  readonly source?: string
  /** The name under which `madePapers` finds the paper, once it is printed without a draft mark. */
  readonly madeAs?: string
  /** Lists the paper among the prints of the event, so that it can be found when it is outdated. */
  readonly print?: Pick<PrintToRecord, "kind" | "contents"> &
    Partial<Pick<PrintToRecord, "meetingId" | "releaseNumber" | "alsoWrite">>
  /** Called when the file is there, before its audit row renews the findings. */
  readonly onceMade?: () => Promise<unknown>
}

const docxAside = runAside("lib/session/documents/templates/word/report", { reportDocx })

/** The lines that official.typ sets as （一）. */
const subheadingsIn = ({ blocks }: PrintedReport): string[] =>
  blocks
    .flatMap((block) => (block.kind === "text" ? paragraphsOf(block.text) : []))
    .flatMap(({ level, text }) => (level === 2 ? text : []))

const fileOf = async (report: PrintedReport, format: "pdf" | "docx"): Promise<Buffer> =>
  format === "docx"
    ? Buffer.from(await docxAside(report))
    : aside(
        "renderPdf",
        report.blocks[0]?.kind === "badgeSheets" ? "badges" : report.official ? "official" : "report",
        { ...report, subheadings: subheadingsIn(report) },
        { tags: false },
      )

/** Makes the file of a report and records who took it. Its head says who of its people has died. Refuses `no_files`; callers check who may see its contents. */
export async function handOutReport(
  actor: Actor,
  event: Pick<EventHead, "id" | "zone">,
  { report, format = "pdf", people, version, source, madeAs, onceMade, print }: Given,
  { now, locale, sameAs }: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  if (!mayTakeFiles(actor)) return refuse({ code: "no_files" })
  const t = wordsFor(locale, "documents")
  const { gaps = [] } = report
  const title = weekdaysInWords(report.title)
  const mark = report.mark || (gaps.length > 0 ? t("draft") : "")
  const says = madeAs ? fingerprintReport(report, mark) : ""
  if (sameAs && sameAs !== says) return refuse({ code: "nothing_to_print" })
  const names = listed([...(await deadBefore(people)).values()], locale)
  const subtitle = [weekdaysInWords(report.subtitle), names && t("namesDead", { names })].filter(Boolean).join(" · ")
  const printed = t("printed", { time: momentLabel(now, event.zone, locale) })
  const head: DocumentHead = {
    lang: languageOf(locale),
    title,
    titleWords: report.official ? titleLines(title) : titleWords(title),
    subtitle,
    author: actor.name,
    draft: mark,
    stamp: version ? `${source || t("version", { number: version })} · ${printed}` : printed,
    page: t("page", { page: "{page}", pages: "{pages}" }),
  }
  const sheets = reportSheets(report)
  if (format === "xlsx" && sheets.length === 0) return refuse({ code: "no_such_format" })
  if (format === "docx" && !hasWordFile(report)) return refuse({ code: "no_such_format" })
  const gapLines =
    gaps.length > 0
      ? [t("gaps.title", { count: gaps.length }), ...gaps.map(({ sentence }) => weekdaysInWords(sentence))]
      : []
  const bytes =
    format === "xlsx"
      ? await aside("writeWorkbook", sheets, { title, author: actor.name })
      : await fileOf(
          { ...report, blocks: fitColumns(fitToPrint(report.blocks, locale, t("none")), report), head, gapLines },
          format,
        )
  if (madeAs && !mark && !sameAs) {
    const made = { name: madeAs, eventId: event.id, printedAt: now, locale, fingerprint: says }
    await db().madePaper.upsert({ where: { name: madeAs }, create: made, update: made })
  }
  await onceMade?.()
  const subject = { kind: "document", id: event.id, title }
  const handedOut: HandedOut = {
    eventId: event.id,
    action: "document.print",
    subject,
    people,
    content: report,
    version: version ?? null,
    facts: { format },
  }
  const row = { eventId: event.id, meetingId: null, versionNumber: version ?? null, releaseNumber: null }
  if (print && actor.kind === "user")
    await recordPrint(actor, { ...row, ...print }, await handOutRecord(handedOut), now)
  else await recordHandOut(actor, handedOut)
  return accept({ bytes, fileName: `${title}.${format}`, contentType: CONTENT_TYPES[format], ...(mark && { mark }) })
}
