import { readCall } from "@/lib/core/meetings/rules/call-text"
import type { Mention, Range, Span } from "../../schema/paste"
import { readAttendees } from "./attendees"
import type { Lookup } from "./lookup"
import { markLine, textAt, unusedWords } from "./marks"

/** `clock`: a typed time of arrival, in minutes of the day. `alsoItems`: the numbers of further items that its bracket names. */
export type ItemMention = Mention & { readonly clock: number | null; readonly alsoItems: readonly number[] }

/** `isWhole`: it names somebody, and has no other words. */
export type NameList = { readonly mentions: ItemMention[]; readonly spans: Span[]; readonly isWhole: boolean }

const BRACKET = /[(（]([^()（）]{1,100})[)）]/gu

/** Reads the units and people in a part of a line, each perhaps with a call: 张三（10:20到）. */
export function readNameList(text: string, line: number, range: Range, lookup: Lookup): NameList {
  const calls: (Range & Pick<ItemMention, "clock" | "alsoItems">)[] = []
  const names = textAt(text, range).replace(BRACKET, (written: string, inner: string, from: number) => {
    const { agendaItems, clock, rest } = readCall(inner)
    if (rest !== "" || (clock === null && agendaItems.length === 0)) return written
    calls.push({ from, to: from + written.length, clock, alsoItems: agendaItems })
    return " ".repeat(written.length)
  })
  const read = readAttendees([names], lookup)
  const starts = new Set(calls.map(({ from }) => from))
  // By offset, the call that follows before the next separator.
  const callAhead = new Array<(typeof calls)[number] | undefined>(names.length)
  for (const call of calls)
    for (let at = call.from; at >= 0; at--) {
      if (at < call.from && (starts.has(at) || /[、，,；;]/u.test(names.charAt(at)))) break
      callAhead[at] = call
    }
  const callOf = ({ range: { to } }: Mention): (typeof calls)[number] | undefined => callAhead[to]
  const spans = [
    ...(read.spans[0] ?? []),
    ...read.mentions
      .flatMap((mention) => callOf(mention) ?? [])
      .map(({ from, to }): Span => ({ from, to, use: "used" })),
  ]
  const inLine = <T extends Range>(part: T): T => ({ ...part, from: part.from + range.from, to: part.to + range.from })
  const mentions = read.mentions.map((mention): ItemMention => {
    const { clock = null, alsoItems = [] } = callOf(mention) ?? {}
    return { ...mention, line, range: inLine(mention.range), clock, alsoItems }
  })
  const isWhole = mentions.length > 0 && unusedWords([markLine(textAt(text, range), spans)]).length === 0
  return { mentions, spans: spans.map(inLine), isWhole }
}
