import { z } from "zod"
import { calendarDay } from "@/lib/core/events/schema"
import type { Judged } from "@/lib/core/imports/rules/judge"
import { UnitNames } from "@/lib/core/imports/rules/kinds/units"
import { LEDGER_FINDINGS, type LedgerFindings, ledgerFindings } from "@/lib/deputies/replies/rules/ledger/findings"
import { CHECKED_LEDGER, type LedgerRow } from "@/lib/deputies/replies/rules/ledger/list"
import { type LedgerItem, ledgerItems } from "@/lib/deputies/replies/rules/ledger/read"
import { clauses } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { dayAfter } from "@/lib/kernel/when/days"
import { wordsFor } from "@/lib/platform/messages"
import { noAsides, sayAsides } from "./files/asides"
import { listIn } from "./files/list"
import { flagOption, listOption, plainCommand } from "./plain-command"

const USAGE = "huiwu suggestions --file F --on DATE [--answer KEY=LETTER]... [--json] [--lang en]"

const options = z.object({ file: z.string(), on: calendarDay, answer: listOption, json: flagOption })

/** A hand-over without a year lies within the year before the day that is asked for, and so is nearest to its middle. */
const HALF_A_YEAR = 182

function judge(rows: readonly LedgerRow[]): Judged<LedgerItem[]> {
  const items = ledgerItems(rows)
  for (const { row } of items) row.settle("create")
  return { writes: items, notes: [] }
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
export const run = plainCommand(USAGE, options, async ({ file, on, answer, json }, locale) => {
  const near = dayAfter(on, -HALF_A_YEAR)
  const context = { today: on, near, units: new UnitNames(new Map()), when: whenReader(), orders: new Set<string>() }
  const asides = noAsides()
  const importer = { list: CHECKED_LEDGER, context, judge }
  const { writes: items } = await listIn(file, importer, { answers: answer, asides, locale })
  sayAsides(asides, locale)
  const found = ledgerFindings(items, on)
  const t = wordsFor(locale, "replies")
  const remarks = [
    found.answeredLater > 0 && t("command.answeredLater", { count: found.answeredLater, day: on }),
    items.some(({ row }) => !row.hasColumn("rating") && !row.hasColumn("attitude")) && t("command.noRatings"),
    [...found.late, ...found.overdue].some(({ parts }) => parts.some(({ provisional }) => provisional)) &&
      t("command.provisional"),
  ]
  for (const remark of remarks) if (remark) console.error(remark)
  const { total, answered } = found
  const [late, overdue, again] = LEDGER_FINDINGS.map((kind) => found[kind].map(({ item }) => item.number))
  console.log(json ? JSON.stringify({ total, answered, late, overdue, again }) : asText(found, on, locale))
  return LEDGER_FINDINGS.some((kind) => found[kind].length > 0) ? 1 : 0
})
