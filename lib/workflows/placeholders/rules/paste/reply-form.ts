import { readReplyCell } from "@/lib/session/unit-receipts/rules/reply-cells"
import type { Lookup } from "./lookup"
import { hasWords } from "./marks"
import type { Token, TokenKind } from "./tokens"
import { isPerson } from "./written-people"

export const FORM_TITLE = /^[^:：\t]*(?:回执单?|报名表?)\s*$/u
const HEADING_CELL = /^(?:序号|编号|姓名|name|post|job title|organi[sz]ation)$/iu
/** 单位（盖章）： and 联系人：, which say who has filled a form in. */
const SIGNATURE = /^\s*(?:(?:填报)?单位|联络员|联系人|填[报表]人)[^:：\t]{0,8}[:：]/u
/** Of an official paper (GB/T 9704): the title of a notice or an invitation, the first line of an annex, and the 版记. */
const NOTICE_TITLE = /通\s?知$|邀请.{0,120}函$/u
const ANNEX = /^附\s?件\s?\d{0,2}[:：]?$/u
const IMPRINT = /^抄送[:：]|日印发$/u

/** Units send the whole notice back with its form filled in. Of such a file, only the form is theirs. Any other file stays whole. */
export function withoutNotice(lines: readonly string[]): readonly string[] {
  const starts = lines.flatMap((line, at) => (ANNEX.test(line.trim()) ? at : []))
  const forms = starts
    .map((start, at) => lines.slice(start + 1, starts[at + 1]))
    .filter(([title = ""]) => FORM_TITLE.test(title))
  const isNotice = lines.slice(0, starts[0]).some((line) => NOTICE_TITLE.test(line))
  return isNotice && forms.length > 0 ? forms.flat().filter((line) => !IMPRINT.test(line)) : lines
}

const cellsIn = (line: string): string[] => line.split("\t").map((cell) => cell.replace(/\s/gu, ""))

const isHeadingRow = (line: string): boolean =>
  line.includes("\t") && cellsIn(line).some((cell) => HEADING_CELL.test(cell))

/** A table with a heading, from that line up to `end`. A column that it lacks is -1. `foot`: the lines below its rows that sign it. */
export type ReplyForm = {
  readonly start: number
  readonly end: number
  readonly columns: Readonly<Record<"name" | "answer" | "reason", number>>
  readonly foot: readonly number[]
}

/** A form ends at a blank line or at the next one. */
export function findForms(lines: readonly string[]): ReplyForm[] {
  const starts = lines.flatMap((line, at) => (isHeadingRow(line) ? at : []))
  return starts.map((start, at) => {
    const below = lines.slice(start + 1, starts[at + 1])
    const stop = below.findIndex((line) => (!hasWords(line) && !line.includes("\t")) || FORM_TITLE.test(line))
    const own = stop < 0 ? below : below.slice(0, stop)
    // The signature stands directly below the rows. Whatever follows it is somebody else's.
    const first = own.findIndex((line) => SIGNATURE.test(line))
    const after = own.findIndex((line, row) => row > first && !SIGNATURE.test(line))
    const signed =
      first < 0 ? [] : own.slice(first, after < 0 ? undefined : after).map((_, row) => start + 1 + first + row)
    const end = start + 1 + own.length
    const column = (heading: RegExp): number => cellsIn(lines[start] ?? "").findIndex((cell) => heading.test(cell))
    return {
      start,
      end,
      columns: {
        name: column(/^(?:姓名|name)$/iu),
        answer: column(/^(?:是否参[加会]|答复)/u),
        reason: column(/事由/u),
      },
      // A unit's name right above the next heading belongs to that form.
      foot: end === starts[at + 1] ? [] : signed,
    }
  })
}

const NO_FORM_WORDS: ReadonlyMap<string, string> = new Map()

/**
 * The tokens of a form's row, as its heading explains them: 否 under 是否参加 asks for leave. Another cell that seems to name an unknown
 * person is a remark such as 已向罗区长请假, and stays unread, unless it says who stands in for whom.
 */
export function readRow(tokens: readonly Token[], text: string, { columns }: ReplyForm, lookup: Lookup): Token[] {
  const columnOf = ({ from }: Token): number => text.slice(0, from).split("\t").length - 1
  const cell = (column: number): Token[] => tokens.filter((token) => columnOf(token) === column)
  if (!cell(columns.name).some(isPerson)) return [...tokens]
  const handsOver = tokens.some(({ kind }) => ["for", "by", "swap", "was"].includes(kind))
  const strangers = tokens.filter(({ kind, text: name }) => kind === "name" && lookup.findPeople(name).length === 0)
  const remarks = handsOver ? [] : strangers.map(columnOf).filter((column) => column !== columns.name)
  const meanings = new Map<number, TokenKind>(remarks.map((column) => [column, "word"]))
  const { answer } = readReplyCell("answer", cellsIn(text)[columns.answer] ?? "", NO_FORM_WORDS) ?? {}
  if (answer === "ATTEND" && !handsOver) meanings.set(columns.answer, "attends")
  if (answer === "LEAVE") {
    meanings.set(columns.answer, handsOver ? "filler" : "leave")
    if (!cell(columns.reason).some(isPerson)) meanings.set(columns.reason, "away")
  }
  // An answer is said once, by its first sign, which may be a tick or a cross.
  const first = cell(columns.answer).find((token) => token.text.trim() !== "")
  return tokens.map((token) => {
    const kind = meanings.get(columnOf(token))
    if (!kind || (token.kind === "mark" && token !== first)) return token
    return { ...token, kind: kind === "leave" && token !== first ? "filler" : kind }
  })
}
