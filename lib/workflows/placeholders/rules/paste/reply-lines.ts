import { NUMBERING } from "@/lib/core/people/rules/import/words"
import { ENTRY_NUMBER } from "@/lib/session/unit-receipts/rules/chain/entry"
import type { Span } from "../../schema/paste"
import type { Lookup } from "./lookup"
import { hasWords } from "./marks"
import { FORM_TITLE, findForms, type ReplyForm, readRow } from "./reply-form"
import { type Token, tokenise } from "./tokens"
import { isPerson } from "./written-people"

/**
 * What one unit says in one line. `unit` is "" if nothing tells it. `isSure`: the unit is beyond doubt. `isOwnUnit`: the line names
 * it or is a row of its form, rather than a line below a sender.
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
  let earlier: Token | undefined
  for (const token of tokens) {
    if (token.kind === "unit") {
      if (earlier && unitOf(earlier) !== unitOf(token)) parts.push([])
      earlier = token
    }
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
  const forms = findForms(lines)
  const signerOf = ({ foot }: ReplyForm): Speaker | undefined =>
    foot
      .map((line) => speakerIn(tokenise(lines[line] ?? "", 0, lookup), invited, lookup))
      .find(({ isNamed }) => isNamed)
  const spans = lines.map((text, line): Span[] => {
    const number = (NUMBERING.exec(text) ?? /^\s*\d{1,3}(?:[.．、]|(?=\s))/u.exec(text))?.[0].length ?? 0
    const isRow = text.includes("\t")
    if (!hasWords(text) || (number > 0 && !isRow)) above = NOBODY
    senders.push(above.unit)
    const whole: Span[] = [{ from: 0, to: text.length, use: "understood" }]
    const form = forms.find(({ start, end }) => start <= line && line < end)
    if (form?.start === line) above = signerOf(form) ?? above
    // A signature whose unit is unknown stays unused, like the rows above it.
    const isSigned = form?.foot.includes(line) && above.unit !== ""
    if (preamble.has(line) || TIME_LINE.test(text) || form?.start === line || isSigned) return whole
    const written = tokenise(text, number, lookup)
    const tokens = form && isRow ? readRow(written, text, form, lookup) : written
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
    const isEntry = form !== undefined && form.columns.name >= 0 && (isRow || line < (form.foot[0] ?? 0))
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
        isOwnUnit: own.isNamed || isEntry,
      })
      // The rows of a form leave a repeated unit out. In a chat, a line that names a unit ends the sender's message.
      if (own.isNamed) above = isRow ? own : NOBODY
    }
    return [numbering]
  })
  return { replies, spans, senders }
}
