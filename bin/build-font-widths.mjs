/**
 * Writes lib/session/documents/data/widths.json: how wide the print fonts set the letters that are not one em wide, in
 * hundredths of an em. Run after a print font changed:
 *
 *   node bin/build-font-widths.mjs
 */
import { writeFileSync } from "node:fs"
import { moduleLoader } from "./load.mjs"

const load = await moduleLoader({ fromSources: true })
const { faceFiles, openFont } = await load("lib/platform/fonts")
const [latin, chinese] = faceFiles("sans")
/** Other scripts are measured in bold, so that their names also fit a heading. */
const faces = {
  sans: [latin, chinese, ...faceFiles("sans", "700Bold").slice(2)].map(openFont),
  serif: faceFiles("serif", "700Bold").map(openFont),
}
/** Latin; Greek and Cyrillic; Hebrew and Arabic; Devanagari; Thai; Tibetan; Mongolian; more Latin and Greek; punctuation. */
const RANGES = [
  [0x20, 0x7e],
  [0xa0, 0x2bc],
  [0x370, 0x52f],
  [0x590, 0x6ff],
  [0x900, 0x97f],
  [0xe00, 0xe5b],
  [0xf00, 0xfda],
  [0x1800, 0x18aa],
  [0x1e00, 0x1fff],
  [0x2010, 0x2027],
]

/**
 * A letter is set in the same font in every document. A digit, a space or a punctuation mark is set in the Chinese font or in the
 * Latin one, by the document's language, so the wider of the two counts. The Chinese font is measured with the features of
 * names: the middle dot then takes half an em, and quotes are narrow.
 */
function width(face, codePoint) {
  const char = String.fromCodePoint(codePoint)
  // The vowel signs of Devanagari that stand beside their letter (Mc) have a width.
  if (/\p{Mn}|\p{Me}|\p{Cf}/u.test(char)) return 0
  const fonts = face.filter((font) => font.hasGlyphForCodePoint(codePoint))
  if (fonts.length === 0) return 100
  const used = fonts.filter((font, at) => at === 0 || (font === face[1] && !/[\p{Lu}\p{Ll}]/u.test(char)))
  const advanceIn = (font) =>
    font === face[1]
      ? font.layout(char, ["halt", "pwid"]).positions[0].xAdvance
      : font.glyphForCodePoint(codePoint).advanceWidth
  return Math.max(...used.map((font) => Math.ceil((advanceIn(font) * 100) / font.unitsPerEm)))
}

const table = Object.fromEntries(
  Object.entries(faces).map(([name, face]) => [
    name,
    RANGES.map(([from, to]) => ({
      from,
      widths: Array.from({ length: to - from + 1 }, (_, at) => width(face, from + at)),
    })),
  ]),
)
const text = JSON.stringify(table).replaceAll('{"from"', '\n{"from"')
writeFileSync(new URL("../lib/session/documents/data/widths.json", import.meta.url), `${text}\n`)
