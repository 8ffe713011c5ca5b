import { keptForExport } from "@/lib/core/imports/rules/kept"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { groupedBy } from "@/lib/kernel/grouped"
import { clauses, colonOf, enumerated } from "@/lib/kernel/listed"
import { officialDay } from "@/lib/kernel/official/dates"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportPaper } from "@/lib/session/documents/schema/report"
import type { PromiseLine } from "../rules/figures"
import { isReplying, owesReply, ratingIn, shownDue } from "../rules/state"
import {
  listedNumber,
  numberText,
  promiseStateText,
  type ReplyWords,
  ratingText,
  replyTitle,
  sharedPromiseText,
  stateText,
} from "../rules/words"
import type { Handling, Reply, ReplyPromise } from "../schema/handling"

const LEDGER_WIDTHS = [
  ["number", 4],
  ["title", 17],
  ["firstSigner", 5],
  ["units", 9],
  ["assisting", 9],
  ["handedOn", 9],
  ["dueOn", 9],
  ["answeredOn", 9],
  ["replyClass", 3.5],
  ["rating", 5],
] as const

const ratingOf = (reply: Reply | undefined, t: ReplyWords["t"]): string => {
  const rating = reply && ratingIn(reply)
  return rating ? t(`ratings.${rating}`) : ""
}

/** From the deadline to the rating, on paper: a line for each reply, and for the one that is owed. */
function printedCells(handling: Handling, { t }: ReplyWords): string[] {
  const { replies } = handling
  const dues = [...replies.map(({ dueOn }) => dueOn), ...(owesReply(handling) ? [handling.dueOn] : [])]
  const lines = (cell: (reply: Reply) => string): string =>
    dues.map((_, at) => (replies[at] && cell(replies[at])) || (dues.length > 1 ? "—" : "")).join("\n")
  return [
    dues.join("\n"),
    lines(({ answeredOn }) => answeredOn),
    lines(({ replyClass }) => replyClass ?? ""),
    lines((reply) => ratingOf(reply, t)),
  ]
}

/** The same as the import reads it: all of the first reply. */
function exportedCells(handling: Handling, { t }: ReplyWords): string[] {
  const [first] = handling.replies
  return [first?.dueOn ?? handling.dueOn, first?.answeredOn ?? "", first?.replyClass ?? "", ratingOf(first, t)]
}

const LATEST_COLUMNS = ["dueOn", "answeredOn", "replyClass", "rating"] as const

/** What the screen shows: the deadline that holds, and the latest reply. */
function latestCells(handling: Handling, { t }: ReplyWords): string[] {
  const last = handling.replies.at(-1)
  return [shownDue(handling), last?.answeredOn ?? "", last?.replyClass ?? "", ratingOf(last, t)]
}

/** A line for each reply after the first. */
const laterReplies = ({ replies }: Handling, { t, locale }: ReplyWords): string =>
  replies
    .slice(1)
    .map((reply) =>
      clauses(
        [
          `${replyTitle(reply, false, t)} ${reply.answeredOn}`,
          reply.replyClass ? t("letter.class", { letter: reply.replyClass }) : "",
          ratingOf(reply, t),
        ],
        locale,
      ),
    )
    .join("\n")

/** 办理台账, in the columns that the import reads. `kept` is null for a printed page, which has no room for co-signers and further columns. */
export function ledgerPaper(
  handlings: readonly Handling[],
  year: number,
  today: string,
  words: ReplyWords,
  kept: ReadonlyMap<string, KeptColumns> | null,
): ReportPaper {
  const { t, locale } = words
  const further = keptForExport([...(kept?.values() ?? [])].map((keptColumns) => ({ keptColumns })))
  const assisting = groupedBy(
    handlings.filter(({ part, endedOn }) => part === "assisting" && endedOn === ""),
    ({ item }) => item.id,
  )
  const rows = handlings.filter(isReplying).map((handling) => {
    const { item } = handling
    return [
      listedNumber(item, t),
      item.title,
      item.signers[0]?.name ?? "",
      handling.unitName,
      enumerated((assisting.get(item.id) ?? []).map(({ unitName }) => unitName)),
      handling.handedOn,
      ...(kept ? exportedCells : printedCells)(handling, words),
      stateText(handling, today, words),
      ...(kept ? [enumerated(item.signers.slice(1).map(({ name }) => name))] : []),
      ...further.map(({ cell }) => cell({ keptColumns: kept?.get(item.id) ?? [] })),
      ...(kept ? [laterReplies(handling, words), ...latestCells(handling, words)] : []),
    ]
  })
  const columns = LEDGER_WIDTHS.map(([field, width]) => [t(`fields.${field}`), width] as const)
  const derived = [t("paper.laterReplies"), ...LATEST_COLUMNS.map((column) => t(`paper.latest.${column}`))]
  const headers = kept ? [t("fields.coSigners"), ...further.map(({ header }) => header), ...derived] : []
  return {
    title: t("paper.ledger", { year: String(year) }),
    subtitle: t("paper.asOf", { day: officialDay(today, locale) }),
    landscape: true,
    blocks: [reportTable("", [...columns, [t("state"), 8], ...headers.map((header) => [header, 9] as const)], rows)],
  }
}

const dueOnPaper = ({ dueOn, promisedBy, carriedTo }: ReplyPromise, { t, locale }: ReplyWords): string =>
  [
    officialDay(dueOn, locale),
    dueOn === promisedBy ? "" : t("paper.firstDay", { day: officialDay(promisedBy, locale) }),
    carriedTo ? t("paper.carriedTo", { year: String(carriedTo) }) : "",
  ]
    .filter(Boolean)
    .join("\n")

/** 承诺事项台账. */
export function promisesPaper(
  lines: readonly PromiseLine[],
  year: number,
  today: string,
  words: ReplyWords,
): ReportPaper {
  const { t, locale } = words
  const rows = lines.map(({ handling: { item, unitName }, promise, alsoTo }) => {
    const report = promise.reports.at(-1)
    return [
      t("paper.ofYear", { year: String(item.year), number: numberText(listedNumber(item, t), t) }),
      item.title,
      unitName,
      [promise.text, sharedPromiseText(alsoTo, words)].filter(Boolean).join("\n"),
      dueOnPaper(promise, words),
      report ? officialDay(report.reportedOn, locale) + colonOf(locale) + report.text : "",
      report ? ratingText(report, words) : "",
      promiseStateText(promise, today, words),
    ]
  })
  const columns = [
    [t("fields.number"), 9],
    [t("fields.title"), 13],
    [t("unit"), 8],
    [t("promise.text"), 16],
    [t("promise.due"), 13],
    [t("promise.latest"), 16],
    [t("fields.rating"), 6],
    [t("state"), 6],
  ] as const
  return {
    title: t("paper.promises", { year: String(year) }),
    subtitle: t("paper.asOf", { day: officialDay(today, locale) }),
    landscape: true,
    blocks: [reportTable("", columns, rows)],
  }
}
