import type { Say } from "next-intl"
import { majorityOf } from "@/lib/attendance/rules/quorum"
import { reportTable } from "@/lib/documents/rules/report"
import type { ReportBlock, ReportTable } from "@/lib/documents/schema/report"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { spacedName } from "@/lib/names/rules/normalise"
import type { PostResult } from "../schema/count"
import type { ElectionPost, KeptElection } from "../schema/election"
import { blockTitle, boxIdsOf, boxOfVoters, routeMap, STAGE_BLOCK, type VoterBlock } from "./boxes"
import { nextRoundOf } from "./candidates"
import { sumOf } from "./count"
import { boxStates, type ElectionCount } from "./double-entry"

export type VoteWords = { readonly t: Say<"votes">; readonly locale: Locale }

export const BALLOT_GROUNDS = {
  pink: "#fbe3e6",
  yellow: "#fdf3c9",
  blue: "#dcebf7",
  green: "#dff0df",
  white: "#ffffff",
} as const
const BY_HAND = { handwritten: true }
const blanks = (rows: number, columns: number): string[][] =>
  Array.from({ length: rows }, () => Array<string>(columns).fill(""))

export const postTitle = ({ id, seats, candidates, round }: ElectionPost, t: Say<"votes">): string =>
  t("postTitle", {
    post: id,
    seats,
    candidates: candidates.length,
    round: t(`round.${round}`),
    equal: String(seats === candidates.length),
  })

const signatures = (t: Say<"votes">): ReportBlock => ({
  kind: "signatures",
  labels: [t("chiefTellers"), t("tellers"), t("counters")],
})

/** 票样: candidates as they stand in the set-up, with as many lines for others as there are seats, six at most. */
export const ballotBlocks = ({ setup }: KeptElection, { t }: VoteWords): ReportBlock[] => [
  ...setup.posts.flatMap((post) => [
    reportTable(
      postTitle(post, t),
      [
        [t("ballot.candidate"), 3],
        [t("ballot.mark"), 1],
      ],
      post.candidates.map((name) => [spacedName(name), ""]),
      BY_HAND,
    ),
    reportTable(
      "",
      [
        [t("ballot.other"), 3],
        [t("ballot.mark"), 1],
      ],
      blanks(Math.min(post.seats, 6), 2),
      BY_HAND,
    ),
  ]),
  { kind: "text", text: t("ballot.how") },
]

/** Blank 计票单, one for each box, in the order in which they are typed. */
export const sheetBlocks = ({ setup }: KeptElection, { t }: VoteWords): ReportBlock[] =>
  boxIdsOf(setup).flatMap((box, at): ReportBlock[] => [
    { kind: at === 0 ? "heading" : "page", text: t("sheet.title", { box }) },
    ...setup.posts.flatMap((post) => [
      reportTable(
        postTitle(post, t),
        [
          [t("field.returned"), 1],
          [t("field.valid"), 1],
          [t("field.void"), 1],
        ],
        blanks(1, 3),
        BY_HAND,
      ),
      reportTable(
        "",
        [
          [t("sheet.name"), 2],
          [t("field.for"), 1],
          [t("field.against"), 1],
          [t("field.abstain"), 1],
        ],
        [...post.candidates.map((name) => [name, "", "", ""]), ...blanks(2, 4)],
        BY_HAND,
      ),
    ]),
    { kind: "text", text: t("sheet.check") },
    signatures(t),
  ])

/** Who watches and counts, and who walks to which box in which order (handbook §3.7). */
export function routeBlocks(
  { setup }: KeptElection,
  blocks: readonly VoterBlock[],
  { t, locale }: VoteWords,
): ReportBlock[] {
  const rows = blocks.map((block) => {
    const way =
      block.id === STAGE_BLOCK
        ? t("route.stage")
        : t("route.rows", { first: block.seats[0]?.rowLabel ?? "", last: block.seats.at(-1)?.rowLabel ?? "" })
    return [blockTitle(block, t), block.seats.length, t("box", { box: boxOfVoters(setup, block) }), way]
  })
  const drawn =
    blocks.length > 0
      ? [
          reportTable(
            "",
            [
              [t("route.area"), 5],
              [t("route.voters"), 2],
              [t("route.box"), 3],
              [t("route.way"), 12],
            ],
            rows,
          ),
          routeMap(setup, blocks, t),
        ]
      : []
  return [
    {
      kind: "facts",
      rows: (["chiefTellers", "tellers", "counters"] as const).map((role) => [t(role), listed(setup[role], locale)]),
    },
    { kind: "heading", text: t("route.order") },
    { kind: "text", text: t("route.orderText") },
    ...drawn,
  ]
}

/** Who is elected, who tied, and how many seats stay open, in sentences to read out. */
export const seatSentences = ({ id: post, elected, tied, open }: PostResult, { t, locale }: VoteWords): string[] => [
  ...(elected.length > 0 ? [t("result.elected", { post, names: listed(elected, locale) })] : []),
  ...(tied.length > 0 ? [t("result.tied", { open, names: listed(tied, locale) })] : []),
  ...(tied.length === 0 && open > 0 ? [t("result.open", { post, open })] : []),
]

/** The same for a post of any round: a preliminary vote elects nobody. */
export const outcomeSentences = (post: ElectionPost, result: PostResult, words: VoteWords): string[] =>
  post.round === "preliminary"
    ? [
        words.t("result.shortlist", {
          post: post.id,
          names: listed(nextRoundOf(post, result)?.candidates ?? [], words.locale),
        }),
      ]
    : seatSentences(result, words)

export const votesSentence = ({ id: post, votes }: PostResult, { t, locale }: VoteWords): string =>
  t("result.votesOf", {
    post,
    votes: listed(
      Object.entries(votes).map(([name, count]) => t("result.votes", { name, count })),
      locale,
    ),
  })

export const ballotsSentence = ({ members, present, issued, returned }: ElectionCount, t: Say<"votes">): string =>
  t("result.ballots", { members, present, issued, returned, majority: majorityOf(members) })

/** The votes of a post over all boxes, most first. */
export function resultTable(
  { boxes }: ElectionCount,
  post: ElectionPost,
  result: PostResult,
  t: Say<"votes">,
): ReportTable {
  const sheets = boxes.flatMap((box) => box.posts[post.id] ?? [])
  const total = (field: "valid" | "void") => sumOf(sheets.map((sheet) => sheet[field]))
  const rows = Object.entries(result.votes).map(([name, votes]) => {
    const marks = (field: "against" | "abstain") => sumOf(sheets.map((sheet) => sheet.candidates[name]?.[field] ?? 0))
    return post.candidates.includes(name)
      ? [name, votes, marks("against"), marks("abstain")]
      : [t("result.writeIn", { name }), votes, "", ""]
  })
  const title = t("result.table", { post: post.id, valid: total("valid"), spoilt: total("void") })
  return reportTable(
    title,
    [
      [t("sheet.name"), 2],
      [t("field.for"), 1],
      [t("field.against"), 1],
      [t("field.abstain"), 1],
    ],
    rows,
  )
}

/** 计票结果报告单. */
export const resultBlocks = (election: KeptElection, counted: ElectionCount, words: VoteWords): ReportBlock[] => [
  { kind: "text", text: ballotsSentence(counted, words.t) },
  ...counted.results.flatMap(({ post, result }): ReportBlock[] => [
    resultTable(counted, post, result, words.t),
    ...outcomeSentences(post, result, words).map((text) => ({ kind: "text" as const, text })),
  ]),
  reportTable(
    "",
    [
      [words.t("route.box"), 1],
      [words.t("field.returned"), 1],
      [words.t("sheet.typists"), 3],
    ],
    boxStates(election).map(({ id, sheets }) => [
      words.t("box", { box: id }),
      sheets[0]?.figures.returned ?? 0,
      listed(
        sheets.map((sheet) => sheet.typistName),
        words.locale,
      ),
    ]),
  ),
  signatures(words.t),
]

/** 宣布词: the figures and the result, in large type. */
export function announcementBlocks(counted: ElectionCount, words: VoteWords): ReportBlock[] {
  const posts = counted.results.flatMap(({ post, result }) => [
    votesSentence(result, words),
    ...outcomeSentences(post, result, words),
  ])
  return [ballotsSentence(counted, words.t), ...posts].map((text) => ({ kind: "aloud", text }))
}
