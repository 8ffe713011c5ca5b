import type { Font, Glyph } from "fontkit"
import { Recent } from "@/lib/kernel/recent"
import { letteringFontFiles, openFont } from "../fonts"

/** One glyph. `ink` has three numbers for each run of inked pixels: its row, its first column, and the column after its last. */
export type Lettering = { readonly width: number; readonly ink: Int16Array }
type Point = readonly [x: number, y: number]
type Edge = readonly [Point, Point]

const fonts = new Map<string, Font>()

/** The first font that has the character. Later ones are opened only when they are needed. */
function fontWith(character: string): Font | undefined {
  for (const file of letteringFontFiles()) {
    const font = fonts.get(file) ?? openFont(file)
    fonts.set(file, font)
    if (font.hasGlyphForCodePoint(character.codePointAt(0) ?? 0)) return font
  }
  return undefined
}

/** The point halfway along a Bézier curve. At this size, two straight lines are enough for one. */
function halfway(points: readonly Point[]): Point {
  const between = points
    .slice(1)
    .map(([x, y], at): Point => [(x + (points[at]?.[0] ?? x)) / 2, (y + (points[at]?.[1] ?? y)) / 2])
  return between.length > 1 ? halfway(between) : (between[0] ?? [0, 0])
}

function edgesOf({ path }: Glyph, scale: number, baseline: number): Edge[] {
  const edges: Edge[] = []
  let start: Point = [0, 0]
  let pen = start
  for (const { command, args } of path.commands) {
    const points = Array.from(
      { length: args.length / 2 },
      (_, at): Point => [(args[2 * at] ?? 0) * scale, baseline - (args[2 * at + 1] ?? 0) * scale],
    )
    const end = points.at(-1) ?? start
    if (command === "moveTo") start = end
    else {
      const middle = halfway([pen, ...points.slice(0, -1), end])
      edges.push([pen, middle], [middle, end])
    }
    pen = end
  }
  return edges
}

function glyphLettering(glyph: Glyph, font: Font, rows: number): Lettering {
  const scale = (0.9 * rows) / font.unitsPerEm
  const edges = edgesOf(glyph, scale, 0.84 * rows)
  const ink: number[] = []
  for (let row = 0; row < rows; row++) {
    const y = row + 0.5
    const crossings = edges
      .filter(([a, b]) => a[1] <= y !== b[1] <= y)
      .map(([a, b]) => ({ x: a[0] + ((y - a[1]) * (b[0] - a[0])) / (b[1] - a[1]), turn: a[1] < b[1] ? 1 : -1 }))
      .sort((a, b) => a.x - b.x)
    let winding = 0
    for (const [at, { x, turn }] of crossings.entries()) {
      winding += turn
      if (winding !== 0) ink.push(row, Math.round(x), Math.round(crossings[at + 1]?.x ?? x))
    }
  }
  return { width: Math.round(glyph.advanceWidth * scale), ink: Int16Array.from(ink) }
}

/** The characters of names recur, so each is drawn once. */
const drawn = new Recent<Lettering[]>(4000)
/**
 * Chinese and Latin characters stand alone. The letters of these scripts change with their neighbours, and Arabic and Hebrew
 * words follow each other from right to left.
 */
const PIECES =
  /[\p{sc=Arabic}\p{sc=Hebrew}]+(?: [\p{sc=Arabic}\p{sc=Hebrew}]+)*|[\p{sc=Tibetan}\p{sc=Mongolian}\p{sc=Devanagari}\p{sc=Thai}]+|./gu

function pieceLettering(piece: string, rows: number): Lettering[] {
  const font = fontWith(piece)
  if (!font) return pieceLettering("□", rows)
  const glyphs = [...piece].length > 1 ? font.layout(piece).glyphs : font.glyphsForString(piece)
  return glyphs.map((glyph) => glyphLettering(glyph, font, rows))
}

/** The glyphs of a text from left to right, `rows` pixels high. A character that no font has becomes a square. */
export const lettering = (text: string, rows: number): Lettering[] =>
  (text.match(PIECES) ?? []).flatMap((piece) => {
    const key = `${rows} ${piece}`
    return drawn.get(key) ?? drawn.set(key, pieceLettering(piece, rows))
  })
