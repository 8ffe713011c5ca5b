import { messagesIn } from "@/lib/core/imports/queries/message"
import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import { Doubts } from "@/lib/core/imports/rules/doubts"
import { type Judged, judgeFile } from "@/lib/core/imports/rules/judge"
import { importerWords } from "@/lib/core/imports/rules/wording"
import { openQuestions, type Preview } from "@/lib/core/imports/schema/preview"
import { loadEnteredAnswers } from "@/lib/core/people/queries/origins"
import { type Actor, isLinkHolder } from "@/lib/kernel/actor"
import { type Encoded, encodeOutcome } from "@/lib/kernel/encoded"
import { LOCALES, type Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { plainValues } from "@/lib/kernel/sentence"
import { runAside } from "@/lib/platform/aside"
import { db, type Tx } from "@/lib/platform/db"
import { forPrograms } from "@/lib/platform/for-programs"
import { wordsFor } from "@/lib/platform/messages"
import { importUpload } from "@/lib/platform/upload"
import { readTables, type SpreadsheetFile } from "@/lib/platform/xlsx"
import { RECEIPTS, type ReceiptRow } from "../rules/list"
import { planReplies, receiptContext, sexNotes } from "../rules/read-replies"
import { replyText } from "../rules/replies"
import type { ReplyLine } from "../schema"
import { answerableBy, keptOfReplies } from "./units"

export type ReceiptFile = ImportInput & { readonly eventId: string }

/** The list with the people for whom the actor answers. Null when there are none. */
async function importerFor(tx: Tx, actor: Actor, eventId: string, { cannotAsk = false } = {}) {
  const found = await answerableBy(actor, eventId, tx)
  if (!found) return null
  const context = receiptContext(
    found.members,
    forPrograms(() => LOCALES.map((language) => wordsFor(language, "unitReceipts"))),
  )
  const kept = await keptOfReplies(actor, eventId, tx)
  // Only the office can fill in somebody's sex.
  const lacking = isLinkHolder(actor)
    ? []
    : await tx.participation.findMany({
        where: { eventId, person: { sex: null } },
        select: { id: true, person: { select: { name: true } } },
      })
  const withoutSex = new Map(lacking.map(({ id, person }) => [id, person.name]))
  const entered = await loadEnteredAnswers(tx, eventId)
  function judge(rows: readonly ReceiptRow[]): Judged<ReplyLine[]> {
    const { writes, notes } = planReplies(rows, context, kept, cannotAsk, found?.gathering, entered)
    return { writes, notes: [...notes, ...sexNotes(writes, withoutSex)] }
  }
  return { list: RECEIPTS, context, judge }
}

/** Compares a file with the receipts as stored in `tx`. Refusals: not_allowed, and as `planImport`. */
export async function plannedReplies(tx: Tx, actor: Actor, input: ReceiptFile): Promise<Outcome<Planned<ReplyLine[]>>> {
  const importer = await importerFor(tx, actor, input.eventId)
  return importer ? planImport(tx, importer, input) : refuse({ code: "not_allowed" })
}

/** The office's preview, for the way to the browser. */
export async function encodedRepliesPreview(actor: Actor, input: ReceiptFile): Promise<Outcome<Encoded<Preview>>> {
  const planned = await plannedReplies(db(), actor, input)
  return encodeOutcome(planned.ok ? accept(planned.value.preview) : planned)
}

/** A preview in words: what is assumed, and each question and error with its place. */
function sentencesOf(preview: Omit<Preview, "digest">, locale: Locale): { assumed: string[]; problems: string[] } {
  const t = wordsFor(locale, "unitReceipts")
  const message = messagesIn(locale)
  const words = importerWords(message, locale, RECEIPTS.words)
  const sheets = preview.sheets.filter(({ read }) => read)
  const found = preview.tables
    .flatMap(({ rows }) => rows)
    .flatMap(({ sheet, row, problems = [] }) => {
      const name = sheets.length > 1 ? sheets.find(({ index }) => index === sheet)?.name : ""
      return problems.map((problem) => ({
        ...problem,
        text: `${name} ${t("inRow", { row })} · ${words.problem(problem)}`.trim(),
      }))
    })
  const textsOf = (severity: string): string[] =>
    found.filter((each) => each.severity === severity).map(({ text }) => text)
  // This page has no sheets to tick.
  const notes = preview.notes.map(({ code, data = {} }) =>
    message(`import.notes.${code === "sheets_left" ? "unread_sheets" : code}`, plainValues(data, locale)),
  )
  const stated = preview.questions
    .filter(({ by }) => by === "assumption")
    .map((each) => words.question(each, "assumed"))
  const open = openQuestions(preview).map((each) =>
    each.code === "no_main"
      ? t("noHeadings")
      : `${words.question(each, "title")} ${words.grounds(each)} ${t("mendFile")}`,
  )
  return {
    assumed: [...stated, ...notes, ...textsOf("warning")],
    problems: sheets.length === 0 ? [t("noHeadings")] : [...open, ...textsOf("error")],
  }
}

const MOST_PROBLEMS = 20

type RepliesPreview = { lines: ReplyLine[]; title: string; said: string[] }

/**
 * What a filled receipt says, line by line, for a page that cannot ask. An error or an open question refuses it as a whole. Nothing is
 * written. Refuses not_allowed, too_many_records, and as `readTables`.
 */
export async function previewReplies(
  actor: Actor,
  eventId: string,
  file: SpreadsheetFile,
  locale: Locale,
): Promise<Outcome<RepliesPreview>> {
  const importer = await importerFor(db(), actor, eventId, { cannotAsk: true })
  if (!importer) return refuse({ code: "not_allowed" })
  const tables = await readTables(file, { passBigSheets: true })
  if (!tables.ok) return tables
  const judged = await judgeFile(importer, { name: file.name, tables: tables.value }, new Doubts({}, new Map()))
  if (!judged.ok) return judged
  const { writes: lines, preview } = judged.value
  const t = wordsFor(locale, "unitReceipts")
  const { assumed, problems } = sentencesOf(preview, locale)
  const advice = preview.notes.some(({ code }) => code === "reply_strangers") ? [t("askToList")] : []
  if (problems.length > 0)
    return accept({
      lines: [],
      title: t("refusedFile", { count: problems.length }),
      said: [...problems.slice(0, MOST_PROBLEMS), ...advice],
    })
  const blank = preview.tables
    .flatMap(({ rows }) => rows)
    .filter((row) => row.problems?.[0]?.code === "reply_blank").length
  const names = new Map(importer.context.members.map(({ id, name }) => [id, name]))
  return accept({
    lines,
    title: t("readFile", { count: lines.length, blank }),
    said: [...assumed, ...lines.map((line) => `${names.get(line.participationId)} · ${replyText(line, t)}`)],
  })
}

const previewAside = runAside("lib/session/unit-receipts/queries/import", { previewReplies })

/** The same for a file from a browser, beside the web server. */
export const previewUpload = (
  actor: Actor,
  eventId: string,
  file: File,
  locale: Locale,
): Promise<Outcome<RepliesPreview>> =>
  importUpload(file, (sent): Promise<Outcome<RepliesPreview>> => previewAside(actor, eventId, sent, locale))
