import { type Assembly, traitsOf } from "@/lib/core/events/rules/assembly"
import data from "../data/widths.json"

export const POINTS_PER_MM = 72 / 25.4

/** The two typefaces of the documents: cards are set in bold serif, everything else in sans. */
export type Face = "sans" | "serif"

let known: Record<Face, Map<number, number>> | undefined
const tableOf = (face: Face): Map<number, number> =>
  new Map(
    data[face].flatMap(({ from, widths }) => widths.map((width, at): [number, number] => [from + at, width / 100])),
  )

/** The width of a text in ems, by the metrics of the fonts: 1 for a Chinese character, less for most letters. */
export function ems(text: string, face: Face = "sans"): number {
  known ??= { sans: tableOf("sans"), serif: tableOf("serif") }
  let width = 0
  for (const char of text) width += known[face].get(char.codePointAt(0) ?? 0) ?? (/[\p{M}\p{Cf}]/u.test(char) ? 0 : 1)
  return width
}

/** The size in points at which `text` fits into a box (millimetres). Never larger than a text of `widthOf` ems. */
export function fitSize(text: string, width: number, height: number, widthOf = 1): number {
  const size = Math.min(height, width / Math.max(ems(text), widthOf)) * POINTS_PER_MM
  return Math.max(1, Math.floor(size * 10) / 10)
}

/** One way to break a name into lines; `width` is that of the widest line in ems. A chart never condenses one that `isLatin`. */
export type NameLines = { readonly lines: readonly string[]; readonly width: number; readonly isLatin?: boolean }
const MOST_LINES = 3
const LONG_WORD = 4

/** Whether a name is wrapped at hyphens and never condensed. A congress sets its few such names like its Chinese ones. */
export const isSetAsLatin = (name: string, assembly?: Assembly): boolean =>
  !traitsOf(assembly).followsCongressRules && /\p{Script=Latin}/u.test(name) && !/\p{Script=Han}/u.test(name)

const OTHER_ALPHABETS = /[\p{sc=Greek}\p{sc=Cyrillic}\p{sc=Hebrew}\p{sc=Devanagari}\p{sc=Thai}]/u
/** Names in these alphabets are wrapped like Latin ones, and no card condenses them. */
const isSetInWords = (name: string, assembly?: Assembly): boolean =>
  isSetAsLatin(name, assembly) || OTHER_ALPHABETS.test(name)

/** The parts between which a name may be broken: after a dot, at a space, in the middle of a long word without either. */
function partsOf(name: string, assembly?: Assembly): string[] {
  const parts = name
    .split(isSetInWords(name, assembly) ? /(?<=\S[·-])(?! )| +/u : /(?<=·)| +/u)
    .filter((part) => part !== "")
  if (parts.length > 1 || !/^\p{Script=Han}+$/u.test(name)) return parts
  const characters = [...name]
  if (characters.length <= LONG_WORD) return parts
  const half = Math.ceil(characters.length / 2)
  return [characters.slice(0, half).join(""), characters.slice(half).join("")]
}

/** The best way to set a name in one line, in two and in three: the one with the narrowest widest line. */
export function nameLines(name: string, face: Face = "sans", assembly?: Assembly): NameLines[] {
  const parts = partsOf(name, assembly)
  const joined = (from: number, to: number): string =>
    parts
      .slice(from, to)
      .reduce(
        (line, part) => (line === "" || /·$|\S-$/u.test(line) || !name.includes(" ") ? line + part : `${line} ${part}`),
        "",
      )
  const best = (from: number, lines: number): NameLines => {
    if (lines === 1) {
      const line = joined(from, parts.length)
      return { lines: [line], width: ems(line, face) }
    }
    let found: NameLines | null = null
    for (let to = from + 1; to <= parts.length - lines + 1; to++) {
      const first = joined(from, to)
      const rest = best(to, lines - 1)
      const width = Math.max(ems(first, face), rest.width)
      if (!found || width < found.width) found = { lines: [first, ...rest.lines], width }
    }
    return found ?? best(from, 1)
  }
  const whole = { lines: [name], width: ems(name, face) }
  return [whole, ...Array.from({ length: Math.min(MOST_LINES, parts.length) - 1 }, (_, more) => best(0, more + 2))]
}

/**
 * The size in points, at most `usual`, in which the widest part of a name fits into a column (millimetres): the name may
 * then take several lines, but no part is broken.
 */
export function columnSize(name: string, width: number, usual: number, assembly?: Assembly): number {
  const widest = Math.max(1, ...partsOf(name, assembly).map((part) => ems(part)))
  return Math.floor(Math.min(usual, (width * POINTS_PER_MM) / widest) * 10) / 10
}

/** The area for the name on an A4 card folded in the middle. */
const A4_CARD = { width: 182, height: 60 }
/** Narrower characters are hard to read from the audience. */
const MIN_SCALE = 0.62
/** If a name on one line would be lower than this share of the full height, it may be broken. */
const LOW = 0.7
const LINE_GAP = 0.18

export type CardFit = { lines: string[]; size: number; scale: number }

/**
 * The layout of a name on a card: up to three characters at full size; longer names condensed at the
 * same height; very long ones broken at a dot or space, or printed smaller. `box`: the area for the name in
 * millimetres. Returns the size in points and the condensing factor.
 */
export function fitCard(name: string, box: { width: number; height: number } = A4_CARD, assembly?: Assembly): CardFit {
  const full = Math.min(box.height, box.width / 3)
  const ways = nameLines(name, "serif", assembly).map(({ lines, width }) => {
    const high = Math.min(full, box.height / (lines.length + LINE_GAP * (lines.length - 1)))
    return { lines, ...fitLine(Math.max(width, 1), box.width, high, isSetInWords(name, assembly) ? 1 : MIN_SCALE) }
  })
  const [oneLine] = ways
  const best =
    oneLine && oneLine.size >= full * LOW ? oneLine : ways.reduce((large, way) => (way.size > large.size ? way : large))
  return {
    lines: [...best.lines],
    size: Math.floor(best.size * POINTS_PER_MM * 10) / 10,
    scale: Math.floor(best.scale * 1000) / 1000,
  }
}

function fitLine(wide: number, width: number, height: number, narrowest: number): { size: number; scale: number } {
  const scale = Math.min(1, Math.max(narrowest, width / (wide * height)))
  return { size: Math.min(height, width / (wide * scale)), scale }
}
