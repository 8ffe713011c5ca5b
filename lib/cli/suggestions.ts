import { z } from "zod"
import { calendarDay } from "@/lib/core/events/schema"
import { LEDGER_FINDINGS, type LedgerFindings, ledgerFindings } from "@/lib/deputies/replies/rules/ledger/findings"
import {
  type LedgerItem,
  lackingColumns,
  ledgerSheets,
  readLedger,
  recordsOf,
} from "@/lib/deputies/replies/rules/ledger/read"
import { clauses, listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import type { SheetInfo } from "@/lib/kernel/sheets/import"
import { notesOfSheets } from "@/lib/kernel/sheets/import-sheets"
import { wordsFor } from "@/lib/platform/messages"
import { noteOf, sayAsides } from "./files/asides"
import { tablesOf } from "./files/tables"
import { InputError } from "./input-error"
import { flagOption, plainCommand } from "./plain-command"

const USAGE = "huiwu suggestions --file F --on DATE [--json] [--lang en]"

const options = z.object({ file: z.string(), on: calendarDay, json: flagOption })

/** Throws InputError with the columns that the likeliest sheet lacks, unless some sheet is a ledger. */
function needLedger(file: string, sheets: readonly SheetInfo[], locale: Locale): void {
  if (sheets.some(({ include }) => include)) return
  const t = wordsFor(locale, "replies")
  const shown = sheets.filter(({ hidden }) => !hidden).map(lackingColumns)
  const [lacking = lackingColumns({ mapping: {} })] = shown.sort((a, b) => a.length - b.length)
  const names = lacking.map((key) => t(`fields.${key}`))
  const values = { columns: listed(names, locale) }
  throw new InputError("unreadable", { file }, { namespace: "refusals", key: "handling_ledger_lacks_columns", values })
}

/** Says what was assumed in the rows, or throws InputError for the first row that cannot be read. */
function sayProblems(file: string, items: readonly LedgerItem[], sheets: readonly SheetInfo[], locale: Locale): void {
  const isAlone = sheets.filter(({ include }) => include).length === 1
  const all = items.flatMap(({ sheet, problems }) =>
    problems.map(({ row, code, severity, data = {} }) => ({
      sheet: sheets[sheet]?.name ?? "",
      row,
      isError: severity === "error",
      reason: { namespace: "import" as const, key: `problems.${code}`, values: data },
    })),
  )
  const [first, ...further] = all.filter(({ isError }) => isError)
  if (first) {
    const name = isAlone ? file : `${file} [${first.sheet}]`
    throw new InputError("line", { file: name, line: first.row, more: further.length }, first.reason)
  }
  const notes = all.map(({ sheet, row, reason }) => ({ ...reason, line: row, where: isAlone ? "" : `[${sheet}] ` }))
  sayAsides({ notes, left: [] }, locale)
}

function asText(found: LedgerFindings, day: string, locale: Locale): string {
  const t = wordsFor(locale, "replies")
  const sections = LEDGER_FINDINGS.filter((kind) => found[kind].length > 0).flatMap((kind) => [
    t(`command.${kind}`, { count: found[kind].length }),
    ...found[kind].map(({ item, parts }) => {
      const details = parts.map(({ unit, due, answeredOn }) =>
        `${unit} ${answeredOn ? t("command.answered", { due, day: answeredOn }) : t("command.due", { due })}`.trim(),
      )
      return `  ${item.number}\t${item.title}\t${clauses(details, locale)}`
    }),
  ])
  const summary = t("command.summary", { day, total: found.total, answered: found.answered })
  return [summary, ...(sections.length > 0 ? sections : [t("command.nothing")])].join("\n")
}

/** Holds a ledger of suggestions against the period for a reply. Exit 0 nothing to say, 1 findings, 2 bad input (one sentence). */
export const run = plainCommand(USAGE, options, async ({ file, on, json }, locale) => {
  const tables = await tablesOf(file)
  const sheets = ledgerSheets(tables, null)
  needLedger(file, sheets, locale)
  const items = readLedger(tables, sheets, on)
  sayProblems(file, items, sheets, locale)
  const notes = notesOfSheets(tables, sheets, (index) => (sheets[index] ? recordsOf(tables[index], sheets[index]) : []))
  sayAsides({ notes: notes.map(noteOf), left: [] }, locale)
  const found = ledgerFindings(items, on)
  const t = wordsFor(locale, "replies")
  const remarks = [
    found.answeredLater > 0 && t("command.answeredLater", { count: found.answeredLater, day: on }),
    sheets.some(({ include, mapping }) => include && !("rating" in mapping)) && t("command.noRatings"),
    [...found.late, ...found.overdue].some(({ parts }) => parts.some(({ provisional }) => provisional)) &&
      t("command.provisional"),
  ]
  for (const remark of remarks) if (remark) console.error(remark)
  const { total, answered } = found
  const [late, overdue, again] = LEDGER_FINDINGS.map((kind) => found[kind].map(({ item }) => item.number))
  console.log(json ? JSON.stringify({ total, answered, late, overdue, again }) : asText(found, on, locale))
  return LEDGER_FINDINGS.some((kind) => found[kind].length > 0) ? 1 : 0
})
