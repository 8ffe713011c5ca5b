import type { DetailHit } from "@/lib/core/findings/rules/details"
import type { Evidence, TextMend } from "@/lib/core/findings/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { comparedHeadcounts } from "./audience"
import { blankSlips, comparedPlaces, ordinalSlips } from "./facts"
import { mistakes, nameSlips, type TextSlip } from "./names"
import type { TextContext } from "./text-context"
import { comparedDates, comparedTimes, comparedWeekdays } from "./times"

/** A part of a text that is stored by itself. `field`: where; null when it cannot be mended. `lead` is read before it. */
export type TextPiece = { readonly field: string | null; readonly lead: string; readonly text: string }

/** The pieces as they are read. */
export const textOfPieces = (pieces: readonly TextPiece[]): string =>
  pieces.map(({ lead, text }) => lead + text).join("")

/** The field in which a slip stands, and where in it. Null unless it lies within one that can be mended. */
function placeOf(pieces: readonly TextPiece[], slip: TextSlip): TextMend["places"][number] | null {
  let at = slip.at
  for (const { field, lead, text } of pieces) {
    at -= lead.length
    if (at < text.length)
      return field !== null && at >= 0 && at + slip.wrong.length <= text.length ? { field, at } : null
    at -= text.length
  }
  return null
}

/** Characters that are quoted on each side of a slip. */
const AROUND = 12

/** The signs of numbers, dates and times. A run of them is quoted whole, up to twice as far. */
const RUN = /^[\d０-９〇○零一二三四五六七八九十年月日时点分:./-]{2}$/u

/** Where a quotation ends that goes from `from` backwards (-1) or forwards (1). */
function edgeOf(text: string, from: number, step: -1 | 1): number {
  let edge = from + step * AROUND
  while (edge > 0 && Math.abs(edge - from) < 2 * AROUND && RUN.test(text.slice(edge - 1, edge + 1))) edge += step
  return edge
}

function evidenceOf(text: string, { at, wrong, right }: TextSlip): Evidence {
  const end = at + wrong.length
  const linesOf = (from: number, to: number) => text.slice(Math.max(0, from), to).replace(/…+/gu, "…").split("\n")
  return {
    before: linesOf(edgeOf(text, at, -1), at).at(-1) ?? "",
    wrong,
    right,
    after: linesOf(end, edgeOf(text, end, 1))[0] ?? "",
  }
}

/**
 * One case for each mistake in a text, with its evidence and how often it is made. It offers a mend in `source` when the right
 * words are known and every place can be mended.
 */
export function slipCases(pieces: readonly TextPiece[], slips: readonly TextSlip[], source: Omit<TextMend, "places">) {
  return [...groupedBy(slips, ({ wrong, right }) => `${wrong} ${right}`)].map(([cause, same]) => {
    const evidence = evidenceOf(textOfPieces(pieces), same[0] as TextSlip)
    const places = same.flatMap((slip) => placeOf(pieces, slip) ?? [])
    const mend = evidence.right !== "" && places.length === same.length ? { ...source, places } : undefined
    return { cause, evidence, mend, count: same.length }
  })
}

/** Every kind of mistake in a text, each once, with the values `wrong`, `right` and `known`. For texts that are written on a page of their own. */
export function slipHits(
  about: Omit<TextContext, "text">,
  pieces: readonly TextPiece[],
  kind: TextMend["kind"],
): DetailHit[] {
  const context = { ...about, text: textOfPieces(pieces) }
  const { names, posts } = nameSlips(context.text, context.plan.participants)
  const slips = [
    ...[
      ordinalSlips,
      comparedDates,
      comparedWeekdays,
      comparedTimes,
      comparedPlaces,
      comparedHeadcounts,
      blankSlips,
    ].flatMap((compare) => mistakes(compare)(context)),
    ...names,
    ...posts,
  ]
  return slipCases(pieces, slips, { kind, id: about.id }).map(({ cause, evidence, mend }) => ({
    cause,
    evidence,
    mend,
    values: { wrong: evidence.wrong, right: evidence.right, known: String(evidence.right !== "") },
  }))
}

/** The text of a field with a mend made. Null when the wrong words no longer stand at its places. */
export function mendedText(
  text: string,
  field: string,
  { places }: TextMend,
  { wrong, right }: Evidence,
): string | null {
  const own = [...new Set(places.flatMap((place) => (place.field === field ? place.at : [])))].sort((a, b) => b - a)
  if (own.some((at) => !text.startsWith(wrong, at))) return null
  return own.reduce((whole, at) => whole.slice(0, at) + right + whole.slice(at + wrong.length), text)
}
