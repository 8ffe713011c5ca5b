/**
 * Writes lib/session/documents/data/widths.json: how wide the print fonts set the letters that are not one em wide, in
 * hundredths of an em. Run after a print font changed:
 *
 *   node bin/build-font-widths.mjs
 */
import { readFileSync, writeFileSync } from "node:fs"
import { create } from "fontkit"

const fonts = new URL("../node_modules/@expo-google-fonts/", import.meta.url)
const open = (path) => create(readFileSync(new URL(path, fonts)))
const others = [
  "noto-naskh-arabic/700Bold/NotoNaskhArabic_700Bold.ttf",
  "noto-serif-tibetan/700Bold/NotoSerifTibetan_700Bold.ttf",
  "noto-sans-mongolian/400Regular/NotoSansMongolian_400Regular.ttf",
].map(open)
const faces = {
  sans: [open("noto-sans-sc/400Regular/NotoSansSC_400Regular.ttf"), ...others],
  serif: [open("noto-serif-sc/700Bold/NotoSerifSC_700Bold.ttf"), ...others],
}
/** Latin with its accents, punctuation, Arabic, Tibetan, Mongolian. */
const RANGES = [
  [0x20, 0x7e],
  [0xa0, 0x24f],
  [0x600, 0x6ff],
  [0xf00, 0xfda],
  [0x1800, 0x18aa],
  [0x1e00, 0x1eff],
  [0x2010, 0x2027],
]

/** With the features of names: the middle dot then takes half an em, quotes are as narrow as in Latin text. */
function width(face, codePoint) {
  const char = String.fromCodePoint(codePoint)
  if (/\p{M}|\p{Cf}/u.test(char)) return 0
  const font = face.find((one) => one.hasGlyphForCodePoint(codePoint))
  if (!font) return 100
  const chinese = font === face[0]
  const advance = chinese
    ? font.layout(char, ["halt", "pwid"]).positions[0].xAdvance
    : font.glyphForCodePoint(codePoint).advanceWidth
  return Math.ceil((advance / font.unitsPerEm) * 100)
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
