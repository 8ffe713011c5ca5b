import path from "node:path"
import { NodeCompiler } from "@myriaddreamin/typst-ts-node-compiler"
import { describe, expect, it } from "vitest"
import { missingGlyphs } from "@/lib/core/names/rules/glyphs"
import { faceFiles, openFont, printFontCoverage, printFontFiles } from "@/lib/platform/fonts"
import { lettering } from "@/lib/platform/pdf/lettering"
import { renderPdf } from "@/lib/platform/typst"
import { ems, type Face, fitCard } from "@/lib/session/documents/rules/fit"
import { wrapped } from "@/lib/workflows/handbook/rules/wrap"
import { HARD_NAMES } from "@/tests/support/paper-session"
import { fontsOf, textOf } from "@/tests/support/pdf-text"

const typst = NodeCompiler.create({
  workspace: path.resolve("lib/session/documents/templates"),
  fontArgs: [{ fontPaths: printFontFiles() }],
})
type Setting = readonly [face: Face, lang: "zh" | "en"]
const SETTINGS: Setting[] = [
  ["sans", "zh"],
  ["sans", "en"],
  ["serif", "zh"],
  ["serif", "en"],
]

/** A document that draws `each` for every `words` of `texts`, with the fonts of page.typ. Serif is bold, as on cards. */
const source = ([face, lang]: Setting, texts: readonly string[], each = "par(words)") => ({
  mainFileContent: `#import "/page.typ": *
#set text(font: ${face}, weight: ${face === "serif" ? 700 : 400}, fallback: false, lang: "${lang}", size: 10pt, cjk-latin-spacing: none)
#for words in json(bytes(sys.inputs.parts)) { ${each} }`,
  inputs: { parts: JSON.stringify(texts), fonts: "[]", lang, series: "iso" },
})

function measuredEms(setting: Setting, texts: readonly string[], set: string): number[] {
  const each = `context [#metadata(measure(${set}).width / 10pt) <width>]`
  return typst.query(source(setting, texts, each), { selector: "<width>", field: "value" })
}

/** PDF/A forbids the box that stands for a missing glyph. */
function printsWithoutBoxes(setting: Setting, texts: readonly string[]): boolean {
  try {
    typst.pdf(source(setting, texts), { pdfStandard: "a-2b", pdfTags: false })
    return true
  } catch {
    return false
  }
}

const NAMES: [name: string, sans: string, serif: string][] = [
  ["O’Sullivan", "NotoSans", "NotoSerif"],
  ["Przybyłowicz", "NotoSans", "NotoSerif"],
  ["Dvořáčková", "NotoSans", "NotoSerif"],
  ["Şişmanoğlu", "NotoSans", "NotoSerif"],
  ["Phượng", "NotoSans", "NotoSerif"],
  ["Θεοδώρου", "NotoSans", "NotoSerif"],
  ["Ґалаґанівська", "NotoSans", "NotoSerif"],
  ["Әбдіқадырұлы", "NotoSans", "NotoSerif"],
  ["박서윤", "NotoSansKR", "NotoSansKR"],
  ["श्रीनिवासन", "NotoSans", "NotoSerifDevanagari"],
  ["ศรีสวัสดิ์", "NotoSansThai", "NotoSansThai"],
  ["אֲבִיגַיִל", "NotoSansHebrew", "NotoSerifHebrew"],
  ["عبدالله", "NotoNaskhArabic", "NotoNaskhArabic"],
  ["欧阳志远", "NotoSansSC", "NotoSerifSC"],
]

describe.each(SETTINGS)("%s in a document in %s", (...setting) => {
  const [face, lang] = setting

  it.each(NAMES)("sets all of %s in one font, and does not warn of it", async (name, sans, serif) => {
    expect(await fontsOf(typst.pdf(source(setting, [name])))).toEqual([
      face === "sans" ? `${sans}-Regular` : `${serif}-Bold`,
    ])
    expect(missingGlyphs(name, printFontCoverage(face))).toEqual([])
  })

  it("takes digits and quotes from the font of its language", async () => {
    const [font, ...others] = await fontsOf(typst.pdf(source(setting, ["“2027” ‘1’"])))
    expect(others).toEqual([])
    expect(font).toMatch(lang === "zh" ? /^Noto(?:Sans|Serif)SC-/ : /^Noto(?:Sans|Serif)-/)
  })

  it("has a narrow apostrophe in a name, also beside Chinese single quotes", () => {
    const [plain = 0, marked = 0] = measuredEms(setting, ["OHara", "O’Hara", "‘两会’"], "person(words)")
    expect(marked - plain).toBeGreaterThan(0)
    expect(marked - plain).toBeLessThan(0.4)
  })

  it("sets names no wider than estimated, and at most a quarter narrower", () => {
    // Arabic letters are estimated in their wide form, in which they stand alone.
    const names = [...HARD_NAMES, ...NAMES.map(([name]) => name).filter((name) => !/\p{sc=Arabic}/u.test(name))]
    const measured = measuredEms(setting, names, "of-name(words)")
    const shares = names.map((name, at) => ({ name, share: (measured[at] ?? 0) / ems(name, face) }))
    expect(shares.filter(({ share }) => share > 1.005 || share < 0.75)).toEqual([])
  })

  it("prints the letters that it does not warn of, and no others", () => {
    const coverage = printFontCoverage(face)
    const letters = faceFiles(face)
      .flatMap((file) => openFont(file).characterSet)
      .map((code) => String.fromCodePoint(code))
      // Every Chinese character and Korean syllable would take too long.
      .filter((char, at) => /\p{L}/u.test(char) && (at % 100 === 0 || !/[\p{sc=Han}가-힣]/u.test(char)))
    expect(missingGlyphs(letters.join(""), coverage)).toEqual([])
    expect(printsWithoutBoxes(setting, [[...new Set(letters)].join(" ")])).toBe(true)
    // Armenian, Georgian, Tamil, Ethiopic, and a Chinese character of extension H.
    for (const char of "Աნதአ\u{31350}") {
      expect(missingGlyphs(char, coverage)).toEqual([char])
      expect(printsWithoutBoxes(setting, [char])).toBe(false)
    }
  })
})

it.each([
  ["en", "NotoSans-Regular"],
  ["zh", "NotoSansSC-Regular"],
])("a document whose head says %s has its digits in %s", async (lang, font) => {
  const head = { lang, title: "1", titleWords: ["1"], subtitle: "", author: "", draft: "", stamp: "2", page: "{page}" }
  expect(await fontsOf(renderPdf("report", { head, blocks: [] }, { tags: false }))).toContain(font)
})

describe("a Hebrew name", () => {
  it("begins at the right in a column", async () => {
    const [page] = await textOf(typst.pdf(source(["sans", "en"], ["תמר לוי"], "person(words)")))
    const fromRight = page?.boxes.sort((one, other) => other.left - one.left).map(({ text }) => text)
    expect(fromRight?.join(" ").replace(/\s+/g, " ")).toBe("תמר לוי")
  })

  it("begins at the right in a watermark", () => {
    expect(lettering("תמר לוי", 40).slice(-3)).toEqual(lettering("תמר", 40))
  })
})

it.each(NAMES)("a watermark has no square in %s", (name) => {
  const letters = lettering(name, 40)
  expect(letters.length).toBeGreaterThan(0)
  expect(letters).not.toContainEqual(lettering("□", 40)[0])
})

it.each(["Αικατερίνη Θεοδώρου", "Соломія Ґалаґанівська", "अनन्या श्रीनिवासन", "กมลวรรณ ศรีสวัสดิ์", "אביגיל רוזנבלום"])(
  "%s is not condensed on a card, and the handbook wraps it between its words",
  (name) => {
    expect(fitCard(name).scale).toBe(1)
    expect(wrapped(name, ems(name) - 0.1)).toEqual(name.split(" "))
  },
)

it("the handbook cuts a long word before a letter, never before its vowel sign", () => {
  const lines = wrapped("श्रीनिवासनश्रीनिवासन", 1.5)
  expect(lines.length).toBeGreaterThan(3)
  expect(lines.filter((line) => /^\p{M}/u.test(line))).toEqual([])
})
