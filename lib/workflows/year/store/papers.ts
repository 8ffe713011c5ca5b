import type { z } from "zod"
import { recordHandOut } from "@/lib/core/audit/store"
import { openOffice } from "@/lib/core/events/store/office"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { UserActor } from "@/lib/kernel/actor"
import { languageOf } from "@/lib/kernel/locale"
import { officialDay } from "@/lib/kernel/official/dates"
import { titleWords } from "@/lib/kernel/official/title"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf, momentLabel } from "@/lib/kernel/zoned"
import { aside } from "@/lib/platform/aside"
import { wordsFor } from "@/lib/platform/messages"
import { CONTENT_TYPES, type PrintedFile, type PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { mayReadYear } from "../policy"
import { standingOfYear } from "../queries/lines"
import { planOfYear } from "../queries/page-data"
import { listBlocks, yearSheet } from "../rules/papers"
import { periodAround, yearOfDay } from "../rules/periods"
import { periodWords } from "../rules/words"
import type { yearPaperInput } from "../schema"

/** With more lines the year's page is A3, so that it can still be read. */
const MOST_ON_A4 = 90

/** The year on one page, or the lines of a period as a table. Refusals: not_allowed, nothing_to_print. */
export async function printYear(
  actor: UserActor,
  { paper, span, day: asked, format }: z.output<typeof yearPaperInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  if (!mayReadYear(actor)) return refuse({ code: "not_allowed" })
  const { now, locale } = when
  const { zone, name } = await officeSettingsOf()
  const day = asked ?? dayOf(now, zone)
  const year = yearOfDay(day)
  const [lines, { intro, adoptedOn }] = await Promise.all([standingOfYear(actor, year, now), planOfYear(year)])
  if (lines.length === 0) return refuse({ code: "nothing_to_print" })
  const t = wordsFor(locale, "year")
  const words = { t, locale }
  const period = periodAround(paper === "sheet" ? "year" : span, day)
  const title =
    period.span === "year"
      ? t("planOf", { year: String(year) })
      : t("planOfPeriod", { year: String(year), period: periodWords(period, words) })
  const subtitle = [name, adoptedOn ? t("adopted", { day: officialDay(adoptedOn, locale) }) : t("draft")]
    .filter(Boolean)
    .join(" · ")
  const office = { id: await openOffice(), zone }
  if (paper === "list") {
    const report = { title, subtitle, landscape: true, blocks: listBlocks(period, lines, intro, words) }
    return handOutReport(actor, office, { report, format, people: [] }, when)
  }
  const documents = wordsFor(locale, "documents")
  const head = {
    lang: languageOf(locale),
    title,
    titleWords: titleWords(title),
    subtitle,
    author: actor.name,
    draft: "",
    stamp: documents("printed", { time: momentLabel(now, zone, locale) }),
    page: documents("page", { page: "{page}", pages: "{pages}" }),
  }
  const data = { ...yearSheet(period, lines, words), head, paper: lines.length > MOST_ON_A4 ? "a3" : "a4" }
  const bytes = await aside("renderPdf", "year", data, { tags: false })
  const subject = { kind: "document", id: office.id, title }
  await recordHandOut(actor, {
    eventId: office.id,
    action: "document.print",
    subject,
    people: [],
    content: data,
    version: null,
  })
  return accept({ bytes, fileName: `${title}.pdf`, contentType: CONTENT_TYPES.pdf })
}
