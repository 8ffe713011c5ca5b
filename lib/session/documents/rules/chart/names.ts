import { type NameLines, nameLines, POINTS_PER_MM } from "../fit"

/** The space for a name in millimetres. */
export type NameArea = { readonly width: number; readonly height: number }

/** Height of a line of a name in ems, with the space to the next one. */
const LINE = 1.05
/** Wide names are condensed to this part before all become smaller. */
const NARROWEST = 0.8
/** The most characters of a name that is set as large as all others. */
const USUAL = 8
const THREE = nameLines("三个字")
const EIGHT = nameLines("四字一行·四字一行")

const sizeOf = ({ lines, width }: NameLines, area: NameArea): number =>
  Math.min(area.width / (width * NARROWEST), area.height / (lines.length * LINE)) * POINTS_PER_MM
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
export function nameSet(names: Iterable<string>): readonly (readonly NameLines[])[] {
  const shapes = new Map<string, NameLines[]>()
  for (const name of new Set(names)) {
    const ways = nameLines(name)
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
  const usual = Math.min(inAll(THREE), Math.max(needed, inAll(EIGHT)))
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
): { name: string; plain: boolean; size: number; narrow: number } {
  const ways = nameLines(name)
  const size = Math.min(usual, largest(ways, area))
  const way = ways.find((candidate) => sizeOf(candidate, area) >= size - 0.001)
  const points = Math.floor(size * 10) / 10
  const wide = ((way?.width ?? 1) * points) / POINTS_PER_MM
  const narrow = Math.min(1, Math.floor((area.width / wide) * 100) / 100)
  const lines = way?.lines.join("\n") ?? name
  return { name: lines, plain: /^[\p{Script=Han}\u3000]+$/u.test(lines), size: points, narrow }
}
