import { readFileSync } from "node:fs"
import { create } from "fontkit"
import { afterEach, beforeEach, expect, it, vi } from "vitest"
import { wordsFor } from "@/lib/platform/messages"
import { buildDocument } from "@/lib/session/documents/rules/build"
import { documentInput } from "@/lib/session/documents/schema"
import { person, planOf, smallHall } from "@/tests/support/paper-plan"
import { fontsOf } from "@/tests/support/pdf-text"

/** Any font with characters that the print fonts lack will do. */
const FONT = "node_modules/next/dist/compiled/@vercel/og/Geist-Regular.ttf"

// The settings are read once in a process, so each test has modules of its own.
beforeEach(() => vi.resetModules())
afterEach(() => vi.unstubAllEnvs())

async function printed(name: string): Promise<string[]> {
  const { renderPdf } = await import("@/lib/platform/typst")
  const t = wordsFor("zh-CN", "documents")
  const paper = {
    plan: planOf([person("a", name)], smallHall),
    version: 1,
    now: new Date(0),
    locale: "zh-CN",
    t,
  } as const
  const built = buildDocument(paper, documentInput.parse({ kind: "name-cards", meeting: "opening" }), new Map())
  return fontsOf(renderPdf("name-cards", built?.data, { tags: false }))
}

it("the office's own font draws what ours lack, and nothing else", async () => {
  const before = (await import("@/lib/platform/fonts")).printFontCoverage("serif")
  const own = create(readFileSync(FONT)).characterSet.find((code) => code > 0x2000 && !before.has(code)) ?? 0
  expect(own).toBeGreaterThan(0)
  // The Latin font draws the box.
  expect(await printed(`王${String.fromCodePoint(own)}`)).toEqual(["NotoSerifSC-Bold", "NotoSerif-Bold"])
  vi.resetModules()
  vi.stubEnv("HUIWU_FONTS", FONT)
  expect((await import("@/lib/platform/fonts")).printFontCoverage().has(own)).toBe(true)
  expect((await printed(`王${String.fromCodePoint(own)}`)).join()).toMatch(/Geist/)
  expect((await printed("Wang Wei")).join()).not.toMatch(/Geist/)
})

it("a font that is not there is named", async () => {
  vi.stubEnv("HUIWU_FONTS", "/nowhere/rare.ttf")
  await expect(printed("王伟")).rejects.toThrow("/nowhere/rare.ttf")
})
