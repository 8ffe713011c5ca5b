import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import path from "node:path"
import { productRoot } from "./root"

/**
 * The families of each face, as templates/page.typ lists them. They come from npm packages, never from the system. Noto Sans
 * includes Devanagari. Korean is last because it is large: a font is opened only when those before it lack a character.
 */
const SCRIPTS = ["Noto Naskh Arabic", "Noto Serif Tibetan", "Noto Sans Mongolian", "Noto Sans Thai", "Noto Sans KR"]
const FAMILIES = {
  sans: ["Noto Sans", "Noto Sans SC", "Noto Sans Hebrew", ...SCRIPTS],
  serif: ["Noto Serif", "Noto Serif SC", "Noto Serif Devanagari", "Noto Serif Hebrew", ...SCRIPTS],
} as const
type Face = keyof typeof FAMILIES
type Weight = "400Regular" | "700Bold"
const WITHOUT_BOLD = "Noto Sans Mongolian"

function fileOf(family: string, wanted: Weight = "400Regular"): string {
  const weight = family === WITHOUT_BOLD ? "400Regular" : wanted
  const folder = path.join(productRoot(), "node_modules/@expo-google-fonts", family.toLowerCase().replaceAll(" ", "-"))
  return path.join(folder, weight, `${family.replaceAll(" ", "")}_${weight}.ttf`)
}

/** The bundled files of a face in one weight: the Latin font, the Chinese font, then those of other scripts. */
export const faceFiles = (face: Face, weight?: Weight): string[] =>
  FAMILIES[face].map((family) => fileOf(family, weight))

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

/** Absolute paths of the fonts for printing. Only those the templates use, because a Chinese one takes 10–15 MB to open. */
export const printFontFiles = (): string[] => [
  ...new Set([
    ...faceFiles("sans"),
    ...faceFiles("sans", "700Bold"),
    ...faceFiles("serif"),
    ...faceFiles("serif", "700Bold"),
  ]),
  ...officeFonts(),
]

/** The font in which a Chinese font is drawn that somebody's PDF names and does not embed. */
export const standInFontFile = (face: Face): string => fileOf(face === "sans" ? "Noto Sans SC" : "Noto Serif SC")

/** The fonts in which a name is looked for when it is drawn into a picture, in this order. */
export const letteringFontFiles = (): string[] => [...faceFiles("sans"), ...officeFonts()]

/** Code points a font can draw. */
type Coverage = { has(codePoint: number): boolean }

const PLANES = 0x40000
/** Closes a font's table of characters, and has no glyph. */
const END_OF_TABLE = 0xffff
/** Cards are printed in serif, all other papers in sans. */
export type PrintFace = Face | "all"
const coverages = new Map<string, Coverage>()

/** The characters of one font, read once. A bit set takes 32 KB; a set of 30,000 numbers would take far more. */
function coverageOfFile(file: string): Coverage {
  const known = coverages.get(file)
  if (known) return known
  const bits = new Uint8Array(PLANES / 8)
  for (const codePoint of openFont(file).characterSet)
    if (codePoint < PLANES && codePoint !== END_OF_TABLE)
      bits[codePoint >> 3] = (bits[codePoint >> 3] ?? 0) | (1 << (codePoint & 7))
  const coverage: Coverage = { has: (codePoint) => ((bits[codePoint >> 3] ?? 0) & (1 << (codePoint & 7))) !== 0 }
  coverages.set(file, coverage)
  return coverage
}

/**
 * The characters that one face can draw, or that both can. A font is read when the first character is looked for in it
 * (about 0.05 s for a Chinese one).
 */
export function printFontCoverage(face: PrintFace = "all"): Coverage {
  const faces: readonly Face[] = face === "all" ? ["sans", "serif"] : [face]
  // One weight of each family is enough: the other has the same characters.
  const lists = faces.map((name) => [...faceFiles(name), ...officeFonts()])
  return { has: (codePoint) => lists.every((files) => files.some((file) => coverageOfFile(file).has(codePoint))) }
}
