import type { Say } from "next-intl"
import type { z } from "zod"
import type { EventHead } from "@/lib/core/events/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { yuanText } from "@/lib/kernel/money"
import { yuanInCapitals } from "@/lib/kernel/official/capitals"
import { officialDate, officialDays } from "@/lib/kernel/official/dates"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Zone } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { withoutEmptyColumns } from "@/lib/session/documents/rules/fit-to-print"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportBlock, ReportFormat } from "@/lib/session/documents/schema/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { costsFor, type EventCosts } from "../queries/costs"
import { acceptedSentences, settlementGaps, unpaidGaps } from "../rules/gaps"
import { dailyFen } from "../rules/quotas"
import { againstQuota, fenIn, figuresMark, officeFenOf, signedLines } from "../rules/sums"
import {
  billDiffersText,
  faresDifferText,
  isShownSum,
  lineWords,
  markedEstimate,
  shownLines,
  subsidyRows,
  sumRows,
} from "../rules/words"
import { type CostLine, type CostPart, type CostStatement, MEETING_PARTS, type Stage } from "../schema"
import type { costPaperInput } from "../schema/inputs"

/** `money`: an amount as a cell. */
export type CostWriter = {
  t: Say<"costs">
  locale: Locale
  isWorkbook: boolean
  money: (fen: number) => string | number
}

/** A workbook gets numbers, so that it can add them up. */
export const costWriter = (locale: Locale, format: ReportFormat): CostWriter => ({
  t: wordsFor(locale, "costs"),
  locale,
  isWorkbook: format === "xlsx",
  money: (fen) => (format === "xlsx" ? fen / 100 : yuanText(fen, locale, { withFen: true })),
})

export const linesTable = (lines: readonly CostLine[], parts: readonly CostPart[], { t, money }: CostWriter) =>
  reportTable(
    t("details"),
    [
      [t("part"), 8],
      [t("what"), 20],
      [t("quantity"), 8],
      [t("amount"), 8],
    ],
    shownLines(lines, parts, t).map((line) => [t(`parts.${line.part}`), ...lineWords(line, t), money(line.fen)]),
  )

/** The sum that is signed for, in capitals, as a row of facts. */
export const capitalsFact = (what: string, fen: number, t: Say<"costs">): [label: string, value: string] => [
  t("inCapitals", { what }),
  yuanInCapitals(fen),
]

/** Who signed which sum, and what was corrected since: a name never stands for a sum that it has not signed. */
export function signedText({ byName, at, lines }: CostStatement, zone: Zone, { t, locale }: CostWriter): string {
  const yuan = (own: readonly CostLine[]): string => yuanText(officeFenOf(own), locale, { withFen: true })
  const isCorrected = officeFenOf(lines) !== officeFenOf(signedLines(lines))
  const day = officialDate(at, zone, locale)
  return t("signedSum", {
    name: byName,
    day,
    signed: yuan(signedLines(lines)),
    corrected: isCorrected ? yuan(lines) : "none",
  })
}

/** How the paper stands to the approved budget. "" when there is nothing to say. */
function budgetText({ signed, present }: EventCosts, stage: Stage, { t, locale }: CostWriter): string {
  const yuan = (fen: number): string => yuanText(fen, locale, { withFen: true })
  if (!signed.budget) return stage === "settlement" ? t("budgetState.unsigned") : ""
  const fen = officeFenOf((signed.settlement ?? present[stage]).lines)
  const over = fen - officeFenOf(signed.budget.lines)
  if (stage === "settlement") return over > 0 ? t("budgetState.exceeded", { amount: yuan(over) }) : ""
  const hasChanged = !signed.settlement && figuresMark(signed.budget) !== figuresMark(present.budget)
  return hasChanged ? t("budgetState.changed", { amount: yuan(fen) }) : ""
}

function statementBlocks(
  event: EventHead,
  costs: EventCosts,
  stage: Stage,
  office: string,
  writer: CostWriter,
): ReportBlock[] {
  const { t, locale, money } = writer
  const figuresOf = (own: Stage) => costs.signed[own] ?? costs.present[own]
  const signed = costs.signed[stage]
  const { quota, lines, daysEstimated } = figuresOf(stage)
  // The class is not signed with the figures, and may have been changed since.
  const isOfClass = (quota && dailyFen(quota)) === (costs.quota && dailyFen(costs.quota)) || stage === "settlement"
  const hasBill = lines.some(({ kind, estimated }) => kind === "nights" && !estimated)
  const annexes = t("annexes", { hasBill: String(hasBill), hasRegister: String(costs.hasRegister) })
  const accepted = signed ? acceptedSentences(event.id, costs.account, signed, writer) : []
  const billFen = stage === "settlement" ? costs.billDiffersFen : 0
  const stages: Stage[] = stage === "budget" ? ["budget"] : ["budget", "settlement"]
  const sums = stages.map((own) => sumRows(figuresOf(own), t))
  const cell = (fen: number | null | undefined) => (typeof fen === "number" ? money(fen) : "—")
  const facts: [string, string][] = [
    [t("preparedBy"), office],
    [t("meetingClass"), isOfClass ? t("classes", { number: costs.account.meetingClass }) : ""],
    [t("days"), officialDays(event.startsOn, event.endsOn, locale)],
    [t("quota"), quota ? t("daily", { amount: yuanText(dailyFen(quota), locale) }) : t("noQuota")],
    [t(`signed.${stage}`), signed ? signedText(signed, event.zone, writer) : ""],
    [t("stages.budget"), budgetText(costs, stage, writer)],
    [t("bill.title"), billFen === 0 ? "" : billDiffersText(billFen, t, locale)],
    [t("fares.title"), stage === "settlement" ? faresDifferText(costs.faresDifferFen, t, locale) : ""],
    [
      t(
        againstQuota(signed ? { ...signed, lines: signedLines(lines) } : figuresOf(stage)).over > 0
          ? "sign.whyOver"
          : "note",
      ),
      signed?.note ?? "",
    ],
  ]
  return [
    { kind: "facts", rows: facts.filter(([, value]) => value !== "") },
    reportTable(
      t("summary"),
      [[t("what"), 16], ...stages.map((own): [string, number] => [t(`stages.${own}`), 10])],
      [
        [t("people"), ...stages.map((own) => figuresOf(own).people)],
        [markedEstimate(t("personDays"), daysEstimated, t), ...stages.map((own) => figuresOf(own).personDays)],
        ...sumRows(figuresOf(stage), t).flatMap(({ key, label }, at) =>
          isShownSum(key, stages.map(figuresOf)) ? [[label, ...sums.map((rows) => cell(rows[at]?.fen))]] : [],
        ),
      ],
    ),
    linesTable(lines, [...MEETING_PARTS, "subsidy"], writer),
    { kind: "facts", rows: [capitalsFact(t("sums.all"), officeFenOf(lines), t)] },
    ...(stage === "settlement" ? [{ kind: "text", text: [...accepted, annexes].join("\n") } as const] : []),
    { kind: "signatures", labels: [t("signs.handler"), t("signs.finance"), t("signs.approver")] },
  ]
}

function subsidyBlocks(
  eventId: string,
  lines: readonly CostLine[],
  costs: EventCosts,
  { t, money, isWorkbook }: CostWriter,
): ReportBlock[] {
  const rows = subsidyRows(lines, costs.participants)
  const days = rows.reduce((sum, row) => sum + row.days, 0)
  const table = reportTable(
    "",
    [
      [t("subsidies.number"), 4],
      [t("subsidies.name"), 8],
      [t("subsidies.group"), 11],
      [t("subsidies.days"), 7],
      [t("subsidies.rate"), 8],
      [t("subsidies.corrected"), 7],
      [t("amount"), 8],
      [t("subsidies.signature"), 10, "byHand"],
    ],
    [
      ...rows.map(({ name, group, correctedFen, ...row }, index) => [
        index + 1,
        name,
        group,
        row.estimated && !isWorkbook ? markedEstimate(String(row.days), true, t) : row.days,
        money(costs.account.subsidyFen),
        correctedFen === 0 ? "" : money(correctedFen),
        money(row.fen),
        row.fen > 0 ? "" : t("subsidies.nothingDue"),
      ]),
      ["", t("sums.all"), "", days, "", "", money(fenIn(lines, ["subsidy"])), ""],
    ],
    { handwritten: true },
  )
  return [
    isWorkbook ? table : withoutEmptyColumns(table),
    { kind: "facts", rows: [capitalsFact(t("sums.all"), fenIn(lines, ["subsidy"]), t)] },
    { kind: "text", text: t("subsidies.basis", { estimated: String(rows.some(({ estimated }) => estimated)) }) },
    ...unpaidGaps(eventId, lines, t).map(({ sentence }): ReportBlock => ({ kind: "text", text: sentence })),
    { kind: "signatures", labels: [t("signs.handler"), t("signs.finance"), t("signs.approver")] },
  ]
}

/** 预算表, 决算表 or 补贴发放表. What is not signed yet says so across its pages. Refusals: no_such_event, nothing_to_print. */
export async function printCosts(
  actor: UserActor,
  { eventId, paper, format }: z.output<typeof costPaperInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const pageData = await costsFor(actor, eventId)
  if (!pageData || (paper === "subsidies" && !pageData.mayKeep)) return refuse({ code: "no_such_event" })
  const { event, costs } = pageData
  if (!costs) return refuse({ code: "nothing_to_print" })
  const writer = costWriter(when.locale, format)
  const { t } = writer
  const stage = paper === "budget" ? paper : "settlement"
  const { lines } = costs.signed[stage] ?? costs.present[stage]
  const blocks =
    paper === "subsidies"
      ? subsidyBlocks(eventId, lines, costs, writer)
      : statementBlocks(event, costs, paper, (await officeSettingsOf()).name, writer)
  const people = paper === "subsidies" ? subsidyRows(lines, []).map(({ id }) => id) : []
  const mark = costs.signed[stage] ? "" : t(`unsigned.${stage}`)
  const gaps = paper === "settlement" && !costs.signed.settlement ? settlementGaps(eventId, costs, writer) : []
  const report = { title: t(`papers.${paper}`), subtitle: event.title, blocks, mark, gaps }
  return handOutReport(actor, event, { report, format, people }, when)
}
