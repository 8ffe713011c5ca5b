import { NUMBERING } from "@/lib/core/people/rules/import/words"
import { ENTRY_NUMBER } from "@/lib/session/unit-receipts/rules/chain/entry"
import type { Span } from "../../schema/paste"
import type { Lookup } from "./lookup"
import { hasWords } from "./marks"
import { type Token, tokenise } from "./tokens"
import { isPerson } from "./written-people"

/**
 * What one unit says in one line. `unit` is "" if nothing tells it. `isSure`: the unit is beyond doubt. `isOwnUnit`: the line names
 * it, rather than a sender or a heading above.
 */
export type Reply = {
  readonly line: number
  readonly tokens: readonly Token[]
  readonly unit: string
  readonly isSure: boolean
  readonly isOwnUnit: boolean
}
type Speaker = Pick<Reply, "unit" | "isSure">
const NOBODY: Speaker = { unit: "", isSure: false }

const CHAIN_HEAD = /^\s*[#＃] ?接龙/u
/** WeChat copies a message as its sender, its time and its text, each in a line. */
const TIME_LINE = /^(?:\d{4}[-/年])?(?:\d\d?[-/月]\d\d?日?\s)?[上下]?午?\s?\d\d?:\d\d(?::\d\d)?\s?$/u
const FORM_TITLE = /^[^:：\t]*(?:回执单?|报名表?)\s*$/u
const NAME_HEADING = /^(?:姓名|name)$/iu
const HEADING_CELL = /^(?:序号|编号|姓名|name|post|job title|organi[sz]ation)$/iu

/** The lines between the head of a 接龙 and its first entry are the organiser's own, and may have numbers too. */
function chainPreamble(lines: readonly string[]): Set<number> {
  const heads = lines.flatMap((line, at) => (CHAIN_HEAD.test(line) ? at : []))
  return new Set(
    heads.flatMap((head, index) => {
      const own = lines.slice(head, heads[index + 1])
      const example = own.findIndex((line) => /^\s*(?:示例|例如?)(?:$|[\s:：])/u.test(line))
      const first = own.findIndex((line) => ENTRY_NUMBER.test(line.trim()))
      return Array.from({ length: Math.max(1, example + 1 || first) }, (_, at) => head + at)
    }),
  )
}

/** A line may speak for several units, one after the other. */
function splitAtUnits(tokens: readonly Token[], lookup: Lookup): Token[][] {
  const parts: Token[][] = [[]]
  const unitOf = ({ text }: Token): string | undefined => lookup.findUnit(text)?.units[0]
  for (const token of tokens) {
    const earlier = parts.at(-1)?.find(({ kind }) => kind === "unit")
    if (token.kind === "unit" && earlier && unitOf(earlier) !== unitOf(token)) parts.push([])
    parts.at(-1)?.push(token)
  }
  return parts
}

/** The unit that these tokens name. A known person settles a short name, or stands for their unit. */
function speakerIn(
  tokens: readonly Token[],
  invited: ReadonlySet<string>,
  lookup: Lookup,
): Speaker & { isNamed: boolean } {
  const match = lookup.findUnit(tokens.find(({ kind }) => kind === "unit")?.text ?? "")
  const employers = tokens
    .filter(({ kind }) => kind === "name")
    .flatMap(({ text }) => lookup.findPeople(text).map(({ unit }) => unit))
  if (!match) {
    const [unit = "", other] = new Set(employers.filter((name) => invited.has(name)))
    return { unit, isSure: unit !== "" && other === undefined, isNamed: false }
  }
  const confirmed = match.units.find((unit) => employers.includes(unit))
  const unit = confirmed ?? match.units.find((name) => invited.has(name)) ?? match.units[0]
  return { unit, isSure: match.isSure || confirmed !== undefined, isNamed: true }
}

/** 交通局沈悦: or 填报单位：白沙镇, which say who speaks in the lines below. */
function isSenderLine(tokens: readonly Token[], isAboveTime: boolean): boolean {
  const words = tokens.filter(({ kind }) => kind !== "mark")
  if (words.some(({ kind }) => !["unit", "name", "title", "post", "filler", "time", "word"].includes(kind)))
    return false
  const endsOpen =
    isAboveTime || words.at(-1)?.kind === "time" || /[:：]\s*$/u.test(tokens.map(({ text }) => text).join(""))
  return endsOpen
    ? words.filter(isPerson).length <= 1
    : words.some(({ kind }) => kind === "unit") && words.every(({ kind }) => kind === "unit" || kind === "filler")
}

/**
 * The tokens of a form's row, whose heading says which cell has the name. Another cell that seems to name an unknown person is a
 * remark such as 已向罗区长请假, and stays unread, unless it says who stands in for whom.
 */
function inRow(tokens: readonly Token[], text: string, nameColumn: number, lookup: Lookup): Token[] {
  const columnOf = ({ from }: Token): number => text.slice(0, from).split("\t").length - 1
  const hasName = tokens.some((token) => isPerson(token) && columnOf(token) === nameColumn)
  if (!hasName || tokens.some(({ kind }) => ["for", "by", "swap", "was"].includes(kind))) return [...tokens]
  const strangers = tokens.filter(({ kind, text: name }) => kind === "name" && lookup.findPeople(name).length === 0)
  const remarks = new Set(strangers.map(columnOf).filter((column) => column !== nameColumn))
  return tokens.map((token) =>
    token.kind !== "mark" && remarks.has(columnOf(token)) ? { ...token, kind: "word" } : token,
  )
}

/** Cuts pasted replies into what each unit says. `spans` marks the headings, numbers and senders, by line. */
export function splitReplies(
  lines: readonly string[],
  invited: ReadonlySet<string>,
  lookup: Lookup,
): { replies: Reply[]; spans: Span[][]; senders: string[] } {
  const preamble = chainPreamble(lines)
  const replies: Reply[] = []
  const senders: string[] = []
  let above = NOBODY
  let nameColumn = -1
  const spans = lines.map((text, line): Span[] => {
    const number = (NUMBERING.exec(text) ?? /^\s*\d{1,3}(?:[.．、]|(?=\s))/u.exec(text))?.[0].length ?? 0
    const isRow = text.includes("\t")
    if (!hasWords(text) || (number > 0 && !isRow)) above = NOBODY
    senders.push(above.unit)
    const whole: Span[] = [{ from: 0, to: text.length, use: "understood" }]
    const cells = text.split("\t").map((cell) => cell.replace(/\s/gu, ""))
    if (!isRow || cells.some((cell) => HEADING_CELL.test(cell)))
      nameColumn = cells.findIndex((cell) => NAME_HEADING.test(cell))
    if (preamble.has(line) || TIME_LINE.test(text) || (isRow && cells.some((cell) => HEADING_CELL.test(cell))))
      return whole
    const tokens = inRow(tokenise(text, number, lookup), text, isRow ? nameColumn : -1, lookup)
    if (
      FORM_TITLE.test(text) &&
      number === 0 &&
      !tokens.some(({ kind, text: name }) => kind === "name" && lookup.findPeople(name).length > 0)
    ) {
      if (tokens.some(({ kind }) => kind === "unit")) above = speakerIn(tokens, invited, lookup)
      return whole
    }
    const numbering: Span = { from: 0, to: number, use: "understood" }
    if (isSenderLine(tokens, TIME_LINE.test(lines[line + 1] ?? ""))) {
      above = speakerIn(tokens, invited, lookup)
      // A unit with nothing below it has said nothing.
      const hasBody = hasWords(lines[line + 1] ?? "") && !NUMBERING.test(lines[line + 1] ?? "")
      return [
        numbering,
        ...tokens
          .filter(({ kind }) => hasBody && kind !== "word")
          .map((token): Span => ({ ...token, use: "understood" })),
      ]
    }
    const parts = splitAtUnits(tokens, lookup)
    // In 张三 甲局 李四 乙局 the names stand before their units.
    const isTangled =
      parts.length > 1 && tokens.find((token) => isPerson(token) || token.kind === "unit")?.kind !== "unit"
    for (const part of parts) {
      const own = speakerIn(part, invited, lookup)
      const speaker = own.isNamed || above.unit === "" ? own : above
      replies.push({
        line,
        tokens: part,
        unit: speaker.unit,
        isSure: speaker.isSure && !isTangled,
        isOwnUnit: own.isNamed,
      })
      // The rows of a form leave a repeated unit out. In a chat, a line that names a unit ends the sender's message.
      if (own.isNamed) above = isRow ? own : NOBODY
    }
    return [numbering]
  })
  return { replies, spans, senders }
}
