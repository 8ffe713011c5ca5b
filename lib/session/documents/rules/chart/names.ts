import type { Assembly } from "@/lib/core/events/rules/assembly"
import { ems, isSetAsLatin, type NameLines, nameLines, POINTS_PER_MM } from "../fit"
import { narrowerForms } from "../latin-names"

/** The space for a name in millimetres. */
export type NameArea = { readonly width: number; readonly height: number }

/** Height of a line of a name in ems, with the space to the next one. */
export const LINE = 1.05
/** Wide names are condensed to this part before all become smaller. */
const NARROWEST = 0.8
/** The most characters of a name that is set as large as all others. */
const USUAL = 8
const THREE = nameLines("三个字")
const EIGHT = nameLines("四字一行·四字一行")

/** Names in Latin letters are at most as large as one of this common length, so that a chart looks even. */
const COMMON_LATIN: NameLines = { lines: ["Margaret", "Thompson"], width: 5, isLatin: true }
/** Points. Below this, the long words of a name in Latin letters are hyphenated. */
const LEGIBLE = 7.5

/** The ways to set each form of a name, the unhyphenated one first. */
function waysByForm(name: string, assembly?: Assembly): NameLines[][] {
  if (!isSetAsLatin(name, assembly)) return [nameLines(name, "sans", assembly)]
  return narrowerForms(name).map((form) => {
    if (!form.includes("\n")) return nameLines(form, "sans", assembly).map((way) => ({ ...way, isLatin: true }))
    const lines = form.split(/(?<=-)\n?(?!\n)| /u)
    return [{ lines, width: Math.max(...lines.map((line) => ems(line))), isLatin: true }]
  })
}

const sizeOf = (way: NameLines, area: NameArea): number =>
  Math.min(area.width / (way.width * (way.isLatin ? 1 : NARROWEST)), area.height / (way.lines.length * LINE)) *
  POINTS_PER_MM
const largest = (ways: readonly NameLines[], area: NameArea): number =>
  ways.reduce((size, way) => Math.max(size, sizeOf(way, area)), 0)
const isUsual = ([whole]: readonly NameLines[]): boolean =>
  [...(whole?.lines[0] ?? "")].filter((char) => /\p{Script=Han}/u.test(char)).length <= USUAL &&
  /^[\p{Script=Han}·\u3000]*$/u.test(whole?.lines[0] ?? "")

export type NameSizes = {
  /** Points: of all names up to eight characters, and of the smallest name. */
  readonly usual: number
  readonly least: number
}

/** The names of one chart, each with the ways to break it into lines. Names as wide as each other are kept once. */
export function nameSet(names: Iterable<string>, assembly?: Assembly): readonly (readonly NameLines[])[] {
  const shapes = new Map<string, NameLines[]>()
  for (const name of new Set(names)) {
    const ways = waysByForm(name, assembly).flat()
    const key = ways.map(({ width }) => width.toFixed(2)).join(" ") + isUsual(ways)
    if (!shapes.has(key)) shapes.set(key, ways)
  }
  return [...shapes.values()]
}

/**
 * The sizes of the names on a chart whose seats have these areas. All names up to eight Chinese characters have one
 * size: that in which they fit in one or two lines. Longer and foreign ones are smaller where they must be.
 */
export function nameSizes(set: readonly (readonly NameLines[])[], areas: readonly NameArea[]): NameSizes {
  const inAll = (ways: readonly NameLines[]): number => Math.min(...areas.map((area) => largest(ways, area)))
  const needed = set.filter(isUsual).reduce((size, ways) => Math.min(size, inAll(ways)), inAll(THREE))
  const isAllLatin = set.length > 0 && set.every(([whole]) => whole?.isLatin)
  const usual = isAllLatin ? inAll([COMMON_LATIN]) : Math.min(inAll(THREE), Math.max(needed, inAll(EIGHT)))
  return { usual, least: set.reduce((size, ways) => Math.min(size, inAll(ways)), usual) }
}

/**
 * One name in its area: the fewest lines in which it is as large as possible, at most `usual` points. `narrow`: how far
 * it is condensed (1 = not).
 */
export function setName(
  name: string,
  area: NameArea,
  usual: number,
  assembly?: Assembly,
): { name: string; plain: boolean; size: number; narrow: number } {
  const forms = waysByForm(name, assembly)
  const wanted = Math.min(usual, LEGIBLE, largest(forms.flat(), area))
  const ways = forms.find((form) => largest(form, area) >= wanted) ?? []
  const size = Math.min(usual, largest(ways, area))
  const way = ways.find((candidate) => sizeOf(candidate, area) >= size - 0.001)
  const points = Math.floor(size * 10) / 10
  const wide = ((way?.width ?? 1) * points) / POINTS_PER_MM
  const narrow = Math.min(1, Math.floor((area.width / wide) * 100) / 100)
  const lines = way?.lines.join("\n") ?? name
  return { name: lines, plain: /^[\p{Script=Han}\u3000]+$/u.test(lines), size: points, narrow }
}

/** Points. A smaller name in Latin letters is hard to read, so its chart gets a guest list and the advice to use more paper. */
export const SMALLEST_LATIN = 6.5
