import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import path from "node:path"
import { productRoot } from "./root"

/** The fonts named in the templates. They come from npm packages, never from the system. */
const SANS = "noto-sans-sc/400Regular/NotoSansSC_400Regular.ttf"
const SANS_BOLD = "noto-sans-sc/700Bold/NotoSansSC_700Bold.ttf"
const SERIF = "noto-serif-sc/400Regular/NotoSerifSC_400Regular.ttf"
const SERIF_BOLD = "noto-serif-sc/700Bold/NotoSerifSC_700Bold.ttf"
/** Names in the scripts of minorities. */
const SCRIPTS = [
  "noto-naskh-arabic/400Regular/NotoNaskhArabic_400Regular.ttf",
  "noto-naskh-arabic/700Bold/NotoNaskhArabic_700Bold.ttf",
  "noto-serif-tibetan/400Regular/NotoSerifTibetan_400Regular.ttf",
  "noto-serif-tibetan/700Bold/NotoSerifTibetan_700Bold.ttf",
  "noto-sans-mongolian/400Regular/NotoSansMongolian_400Regular.ttf",
] as const

const pathOf = (face: string): string => path.join(productRoot(), "node_modules/@expo-google-fonts", face)

/** The library is loaded only now: most commands that could need it never do, and it takes a tenth of a second. */
export function openFont(file: string) {
  const fontkit: typeof import("fontkit") = createRequire(path.join(productRoot(), "package.json"))("fontkit")
  return fontkit.create(readFileSync(file))
}

/** Font files of the office for characters that ours lack (生僻字). Letters also use those that the standard names. */
const officeFonts = (): string[] => (process.env.HUIWU_FONTS ?? "").split(path.delimiter).filter((file) => file !== "")

/** The names by which templates find the office's fonts. Throws when a file is missing or no font. */
export const officeFamilies = (): string[] =>
  officeFonts().map((file) => {
    try {
      return openFont(file).familyName
    } catch (error) {
      throw new Error(`HUIWU_FONTS: ${file} cannot be read as a font`, { cause: error })
    }
  })

/** Absolute paths of the fonts for printing. Only those the templates use, because each takes 10–15 MB to open. */
export const printFontFiles = (): string[] => [
  ...[SANS, SANS_BOLD, SERIF_BOLD, SERIF, ...SCRIPTS].map(pathOf),
  ...officeFonts(),
]

/** The font in which a Chinese font is drawn that somebody's PDF names and does not embed. */
export const standInFontFile = (face: "sans" | "serif"): string => pathOf(face === "sans" ? SANS : SERIF)

/** The fonts in which a name is looked for when it is drawn into a picture, in this order. */
export const letteringFontFiles = (): string[] => [...[SANS, ...SCRIPTS].map(pathOf), ...officeFonts()]

/** Code points a font can draw. */
type Coverage = { has(codePoint: number): boolean }

const PLANES = 0x40000
/** Cards are printed in serif, all other papers in sans. */
const FACES = { all: [SANS, SERIF_BOLD], sans: [SANS], serif: [SERIF_BOLD] } as const
export type PrintFace = keyof typeof FACES
const coverages = new Map<PrintFace, Coverage>()

/**
 * Characters present in all of `files`, or in one of `others`. A bit set takes 32 KB; a set of 30,000 numbers would take
 * far more.
 */
function common(files: readonly string[], others: readonly string[]): Coverage {
  const counts = new Uint8Array(PLANES)
  const count = (file: string, add: number): void => {
    for (const codePoint of openFont(file).characterSet)
      if (codePoint < PLANES) counts[codePoint] = Math.min(files.length, (counts[codePoint] ?? 0) + add)
  }
  for (const file of files) count(file, 1)
  for (const file of others) count(file, files.length)
  const bits = new Uint8Array(PLANES / 8)
  for (let codePoint = 0; codePoint < PLANES; codePoint++) {
    const byte = codePoint >> 3
    if (counts[codePoint] === files.length) bits[byte] = (bits[byte] ?? 0) | (1 << (codePoint & 7))
  }
  return { has: (codePoint) => codePoint < PLANES && ((bits[codePoint >> 3] ?? 0) & (1 << (codePoint & 7))) !== 0 }
}

/**
 * The characters that the print fonts can draw: every one of them, or those of one face. Read from
 * the fonts on first use (about 0.1 s), then cached.
 */
export function printFontCoverage(face: PrintFace = "all"): Coverage {
  const known = coverages.get(face)
  if (known) return known
  // One weight of each family is enough: the others have the same characters.
  const coverage = common(FACES[face].map(pathOf), [...SCRIPTS.map(pathOf), ...officeFonts()])
  coverages.set(face, coverage)
  return coverage
}
