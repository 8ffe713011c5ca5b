import type { z } from "zod"
import { recordHandOut, recordHandOutOnce } from "@/lib/core/audit/store"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { openOffice } from "@/lib/core/events/store/office"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { keptOfItems } from "@/lib/deputies/suggestions/queries/items"
import { type Actor, isLinkHolder } from "@/lib/kernel/actor"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { ReportPaper } from "@/lib/session/documents/schema/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { letterFile } from "@/lib/session/letters/store/files"
import { openTo } from "../queries/access"
import { handlingsWhere } from "../queries/handlings"
import { contextOf, type HandlingYear, yearAtDesk } from "../queries/pages"
import { promisesInYear, yearFigures } from "../rules/figures"
import { replyVersion } from "../rules/scan"
import type { ReplyWords } from "../rules/words"
import type { HandlingActor } from "../schema/handling"
import type { letterInput, yearPaperInput } from "../schema/inputs"
import { ledgerPaper, promisesPaper } from "../templates/ledgers"
import { replyLetter } from "../templates/letter"
import { reportPaper, reportSections } from "../templates/report"

type Printed = Promise<Outcome<PrintedFile, PrintRefusal>>
type YearPaperInput = z.output<typeof yearPaperInput>

/** The 答复函 of a reply, always in Chinese, for whoever may open its part. Refusals: no_files, nothing_to_print. */
export async function printReply(
  actor: HandlingActor,
  input: z.output<typeof letterInput>,
  { now }: Pick<PrintMoment, "now">,
): Printed {
  if (actor.kind === "user" && !mayTakeFiles(actor)) return refuse({ code: "no_files" })
  const where = await openTo(actor)
  const ofReply = { part: { not: "assisting" }, replies: { some: { id: input.reply } } }
  const [handling] = where ? await handlingsWhere(db(), { AND: [where, ofReply] }) : []
  const reply = handling?.replies.find(({ id }) => id === input.reply)
  if (!handling || !reply?.text) return refuse({ code: "nothing_to_print" })
  const words = { t: wordsFor(DEFAULT_LOCALE, "replies"), locale: DEFAULT_LOCALE, ...(await contextOf(now)) }
  const paper = replyLetter(handling, reply, (await officeSettingsOf()).name, words)
  const file = await letterFile(reply.id, input.format, paper, replyVersion(reply))
  if (!file) return refuse({ code: "nothing_to_print" })
  const subject = { kind: "document", id: reply.id, title: paper.title.join("") }
  const handed = { action: "document.print", subject, people: [], content: paper, version: null } as const
  await (isLinkHolder(actor) ? recordHandOutOnce(actor, handed, now) : recordHandOut(actor, handed))
  return accept(file)
}

function yearPaper(
  paper: YearPaperInput["paper"],
  found: HandlingYear,
  office: string,
  words: ReplyWords,
  kept: ReadonlyMap<string, KeptColumns> | null,
): ReportPaper {
  const { handlings, year, today } = found
  if (paper === "promises") return promisesPaper(promisesInYear(handlings, year, today), year, today, words)
  const ofYear = handlings.filter(({ item }) => item.year === year)
  if (paper === "ledger") return ledgerPaper(ofYear, year, today, words, kept)
  return reportPaper({ year, today, office }, reportSections(yearFigures(handlings, year, today), words), words)
}

/** A year's ledger, its promises or its report, as PDF or workbook. Refusals: not_allowed, and those of `handOutReport`. */
export async function printYearPaper(
  actor: Actor,
  { paper, year, format }: YearPaperInput,
  when: PrintMoment,
): Printed {
  const found = await yearAtDesk(actor, year, when.now)
  if (!found) return refuse({ code: "not_allowed" })
  const { name, zone } = await officeSettingsOf()
  const words = { t: wordsFor(when.locale, "replies"), locale: when.locale, classes: found.classes }
  // A printed page has no room for further columns.
  const kept =
    format === "xlsx" ? await keptOfItems(db(), { intake: { year: found.year }, assignments: { some: {} } }) : null
  const report = yearPaper(paper, found, name, words, kept)
  return handOutReport(actor, { id: await openOffice(), zone }, { report, format, people: [] }, when)
}
