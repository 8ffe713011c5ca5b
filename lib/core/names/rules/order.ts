import type { OrderOptions, StrokeInfo, StrokeOverrides, TieRule } from "../schema"
import { withOneDot, withoutSelectors } from "./characters"
import { isHan } from "./han"
import { filingName, isAlphabetic } from "./latin-names"
import { strokesOf } from "./strokes"

/** Middle dots and spaces in a name are ignored. */
const IGNORED = /[·\s]/u
/** Nearly all names are written with these alone, and then every character counts. */
const COMMON_HAN = /^[\u4e00-\u9fff]+$/
const LETTER_START = /^[^\p{Unified_Ideograph}]/u

/** The empty second place of a two-character name under rule A. Sorts before every character. */
const EMPTY_PLACE = "\u0001"
const UNKNOWN = "\uE000"
const LETTER = "\uF000"
const OUTSIDE_TABLE = 0x4000

/** Packs five strokes into one code unit below the surrogates, so that keys can be stored and compared anywhere. */
function pack(strokes: string): string {
  let key = String.fromCharCode(0x100 + strokes.length)
  for (let from = 0; from < strokes.length; from += 5) {
    let unit = 0
    for (let i = from; i < from + 5; i++) unit = unit * 6 + (i < strokes.length ? strokes.charCodeAt(i) - 48 : 0)
    key += String.fromCharCode(0x100 + unit)
  }
  return key
}

const STRUCTURE_RANK = { side: "1", stack: "2", whole: "3" }

function knownKey(char: string, info: StrokeInfo, tie: TieRule): string {
  const structure = tie === "structure" ? STRUCTURE_RANK[info.structure ?? "whole"] : ""
  const place = String.fromCharCode(info.place === null ? OUTSIDE_TABLE : 0x100 + info.place)
  return pack(info.strokes) + structure + (info.place === null ? place + char : place)
}

const cache: Record<TieRule, Map<string, string>> = { structure: new Map(), table: new Map() }

function characterKey(char: string, tie: TieRule, overrides?: StrokeOverrides): string {
  const plain = !overrides || !Object.hasOwn(overrides, char)
  if (plain) {
    const cached = cache[tie].get(char)
    if (cached !== undefined) return cached
  }
  const info = isHan(char) ? strokesOf(char, overrides) : null
  const key = info
    ? knownKey(char, info, tie)
    : isHan(char)
      ? UNKNOWN + char
      : LETTER + char.toLowerCase() + (char === char.toLowerCase() ? "1" : "0")
  // Only characters of the data are cached. Others come from user input and would grow without limit.
  if (plain && info) cache[tie].set(char, key)
  return key
}

/** The characters of a name that are used for sorting. A name in an alphabet begins with its surname. */
export const countedCharacters = (name: string): string[] => {
  if (COMMON_HAN.test(name)) return name.split("")
  const plain = withoutSelectors(withOneDot(name))
  if (isAlphabetic(plain)) return [...filingName(plain)]
  const latin = LETTER_START.test(plain)
  const counted: string[] = []
  for (const char of plain) if (latin || !IGNORED.test(char)) counted.push(char)
  return counted
}

/**
 * Rule A: true when the empty second place of a 单名 counts as zero. Also applies to a two-character Tibetan name.
 */
export const isSingleName = (counted: readonly string[]): boolean => counted.length === 2 && isHan(counted[0] ?? "")

function sortKey(name: string, { rule, tie = "structure", overrides }: OrderOptions): string {
  const counted = countedCharacters(name)
  const gap = rule === "surname" && isSingleName(counted)
  let key = ""
  for (let i = 0; i < counted.length; i++) {
    if (gap && i === 1) key += EMPTY_PLACE
    key += characterKey(counted[i] ?? "", tie, overrides)
  }
  return key
}

/**
 * One sort key per name. Comparing keys with `<` compares the names. Keys contain no lone surrogates
 * and depend only on the options, so they can be stored (collation "C") or sent to a browser.
 */
export const strokeSortKeys = (names: readonly string[], options: OrderOptions): string[] =>
  names.map((name) => sortKey(name, options))

/** Negative when `a` comes first, positive when `b` does, 0 for equal names (ignoring dots and spaces). */
export function compareNames(a: string, b: string, options: OrderOptions): number {
  const left = sortKey(a, options)
  const right = sortKey(b, options)
  return left < right ? -1 : left > right ? 1 : 0
}

export type SortOptions<T> = OrderOptions & {
  /** The text to sort by: the name, or another spelling chosen by the office. */
  readonly nameOf: (item: T) => string
  /** The order of equal names, e.g. by the position of the electing unit. */
  readonly secondary?: (item: T) => number | string
}

/**
 * Returns a new list sorted by the rule. Stable; letters come after Chinese characters, and characters with unknown
 * strokes before letters.
 */
export function sortNames<T>(list: readonly T[], options: SortOptions<T>): T[] {
  const { nameOf, secondary } = options
  const keyed = list.map((item, index) => ({ item, index, key: sortKey(nameOf(item), options) }))
  keyed.sort((a, b) => {
    if (a.key !== b.key) return a.key < b.key ? -1 : 1
    if (secondary) {
      const left = secondary(a.item)
      const right = secondary(b.item)
      if (left !== right) return left < right ? -1 : 1
    }
    return a.index - b.index
  })
  return keyed.map(({ item }) => item)
}
