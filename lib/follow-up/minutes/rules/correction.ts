import { gapMark, withFullStop } from "@/lib/kernel/official/text"
import type { LetterContent } from "@/lib/session/letters/schema"
import type { LetterPaper } from "@/lib/session/letters/schema/paper"
import { type ChangedLine, changedLines } from "./compare"
import type { Speaker } from "./speakers"

// Official papers are written in Chinese, whatever the user's language.

/** The first paragraph of a correction. Without a `correction` it has not been submitted yet. */
export const correctionNote = (correction: LetterContent["correction"]): string =>
  `本件为更正件，以本件为准。更正人：${correction?.by ?? gapMark("送审人")}。更正理由：${withFullStop(correction?.reason ?? gapMark("送审时填写"))}`

const NOTE = /^本(?:件为更正件|纪要更正.+)，以本件为准。/

const listLines = (paper: LetterPaper): string[] =>
  paper.format === "minutes" ? paper.lists.map(({ label, text }) => `${label}：${text}`) : []

const textLines = (paper: LetterPaper): string[] =>
  [
    paper.format === "minutes" ? paper.mark : "",
    paper.title.join(""),
    ...paper.body.flatMap(({ text }) => text.split("\n")).filter((text, at) => at > 0 || !NOTE.test(text)),
    paper.copiesTo && `抄送：${paper.copiesTo}`,
    paper.issuer,
  ].filter(Boolean)

/** The paragraphs and lists in which a correction differs from the issued paper. */
export const differencesOf = (issued: LetterPaper, corrected: LetterPaper): ChangedLine[] =>
  [textLines, listLines].flatMap((linesOf) => changedLines(linesOf(issued), linesOf(corrected)))

/** Each name of the lists, with the list that it stands on. */
const listEntries = (paper: LetterPaper): Map<string, string> =>
  new Map(
    paper.format === "minutes"
      ? paper.lists.flatMap(({ label, text }) => text.split("、").map((name) => [name, label] as const))
      : [],
  )

/** Whoever has come onto a list of names by a correction, or off it. */
export function relistedBy(issued: LetterPaper, corrected: LetterPaper, people: readonly Speaker[]): string[] {
  const before = listEntries(issued)
  const after = listEntries(corrected)
  return people.filter(({ name }) => before.get(name) !== after.get(name)).map(({ id }) => id)
}
