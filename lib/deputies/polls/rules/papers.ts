import { boxIdsOf } from "@/lib/day/votes/rules/boxes"
import { isVoid } from "@/lib/day/votes/rules/double-entry"
import { issueBlocks, returnedBlocks, signatures, typistsTable } from "@/lib/day/votes/rules/reports"
import { ballotsSentence } from "@/lib/day/votes/rules/sentences"
import { phrases } from "@/lib/kernel/listed"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportBlock, ReportTable } from "@/lib/session/documents/schema/report"
import { type KeptPoll, POLL_PAPERS, type PollPaper } from "../schema/poll"
import { type PollResult, pollResult } from "./result"
import { marksOfPoll, outcomeSentences, type PollWords, pollTitle, ruleSentence } from "./sentences"

const BY_HAND = { handwritten: true }
type Column = readonly [header: string, width: number]

/** The papers that can be printed, in order. Those with votes need a count that adds up, and the chair's a confirmed one. */
export function papersOfPoll(poll: KeptPoll): PollPaper[] {
  const last = isVoid(poll)
    ? "returned"
    : !pollResult(poll)
      ? "sheets"
      : poll.state === "announced"
        ? "announcement"
        : "result"
  return POLL_PAPERS.slice(0, POLL_PAPERS.indexOf(last) + 1)
}

/** The lines of the ballot, with units and descriptions where any has one, and an empty cell under each of `blanks`. */
export function itemTable(
  { kind, terms: { items } }: KeptPoll,
  { t }: PollWords,
  blanks: readonly string[] = [],
): ReportTable {
  const parts = (["unit", "note"] as const).filter((part) => items.some((item) => item[part] !== ""))
  const columns: Column[] = [
    [t("column.number"), 3],
    [t(`column.${kind}`), 14],
    ...parts.map((part): Column => [t(`column.${part}`), part === "unit" ? 7 : 16]),
    ...blanks.map((header): Column => [header, 5]),
  ]
  const rows = items.map((item, at) => [
    at + 1,
    item.title,
    ...parts.map((part) => item[part]),
    ...blanks.map(() => ""),
  ])
  return reportTable("", columns, rows, { handwritten: items.length <= 14 })
}

function ballotBlocks(poll: KeptPoll, words: PollWords): ReportBlock[] {
  const { t, votes } = words
  const isRating = poll.kind === "rating"
  const grades = marksOfPoll(poll, words)
    .slice(0, 3)
    .map(([, label]) => label)
  const how = isRating ? [t("ballot.rate")] : [t("ballot.choose"), t("ballot.most", { places: poll.terms.places })]
  return [
    itemTable(poll, words, isRating ? grades : [votes.t("ballot.mark")]),
    { kind: "sealed", lines: [...how, t("ballot.secret")], seal: votes.t("ballot.seal") },
  ]
}

const figureColumns = (poll: KeptPoll, words: PollWords): Column[] => [
  [words.t("column.number"), 3],
  [words.t(`column.${poll.kind}`), 18],
  ...marksOfPoll(poll, words).map(([, label]): Column => [label, 5]),
]

/** Blank 计票单, one for each box, in the order in which they are typed. */
function sheetBlocks(poll: KeptPoll, words: PollWords): ReportBlock[] {
  const { t, votes } = words
  const ballots = (["returned", "valid", "void"] as const).map((field): Column => [votes.t(`field.${field}`), 1])
  const rows = poll.terms.items.map(({ title }, at) => [at + 1, title, ...marksOfPoll(poll, words).map(() => "")])
  return boxIdsOf(poll.setup).flatMap((box, at): ReportBlock[] => [
    at === 0
      ? { kind: "heading", text: votes.t("sheet.title", { box }) }
      : { kind: "page", text: `${pollTitle(poll, t)} · ${votes.t("sheet.title", { box })}` },
    reportTable("", ballots, [["", "", ""]], BY_HAND),
    reportTable("", figureColumns(poll, words), rows, BY_HAND),
    { kind: "text", text: t("sheetCheck") },
    signatures(poll, votes.t, true),
  ])
}

/** Projects with the most votes first; a rating in the order of its ballot. */
const inOrder = ({ kind }: KeptPoll, { lines }: PollResult): PollResult["lines"] =>
  kind === "rating" ? lines : [...lines].sort((a, b) => b.marks.for - a.marks.for)

export const pollResultTable = (poll: KeptPoll, result: PollResult, words: PollWords): ReportTable =>
  reportTable(
    words.t("validBallots", { valid: result.valid, spoilt: result.spoilt }),
    [...figureColumns(poll, words), [words.t("column.verdict"), 6]],
    inOrder(poll, result).map(({ item, place, marks, verdict }) => [
      place + 1,
      item.unit ? words.t("withUnit", { title: item.title, unit: item.unit }) : item.title,
      ...marksOfPoll(poll, words).map(([mark]) => marks[mark]),
      words.t(`verdict.${verdict}`),
    ]),
  )

const plain = (text: string): ReportBlock => ({ kind: "text", text })

const resultBlocks = (poll: KeptPoll, result: PollResult, words: PollWords): ReportBlock[] => [
  plain(ballotsSentence(result.counted, words.votes.t)),
  plain(ruleSentence(poll, result, words.t)),
  typistsTable(poll, words.votes),
  pollResultTable(poll, result, words),
  ...outcomeSentences(poll, result, words).map(plain),
  signatures(poll, words.votes.t, true),
]

function announcementBlocks(poll: KeptPoll, result: PollResult, words: PollWords): ReportBlock[] {
  const { t, votes } = words
  const figures = inOrder(poll, result).map(({ item: { title }, marks, verdict }) => {
    const counts = marksOfPoll(poll, words).map(([mark, label]) => t("spoken.marks", { label, count: marks[mark] }))
    const grade = poll.kind === "rating" ? t("spoken.grade", { grade: t(`verdict.${verdict}`) }) : ""
    return t("spoken.line", { title, figures: phrases([...counts, grade], votes.locale) })
  })
  return [
    t("spoken.begin", { title: pollTitle(poll, t) }),
    ballotsSentence(result.counted, votes.t),
    ...figures,
    ...outcomeSentences(poll, result, words),
  ].map((text) => ({ kind: "aloud", text }))
}

export function pollBlocks(poll: KeptPoll, paper: PollPaper, words: PollWords): ReportBlock[] {
  if (paper === "ballot") return ballotBlocks(poll, words)
  if (paper === "sheets") return sheetBlocks(poll, words)
  if (paper === "issue") return issueBlocks(poll, words.votes)
  if (paper === "returned") return returnedBlocks(poll, words.votes)
  const result = pollResult(poll)
  return result ? (paper === "result" ? resultBlocks : announcementBlocks)(poll, result, words) : []
}

export const paperName = ({ kind }: KeptPoll, paper: PollPaper, { t, votes }: PollWords): string =>
  paper === "ballot" ? t(`ballotName.${kind}`) : votes.t(`paper.${paper}`)
