import { describe, expect, it } from "vitest"
import { type HallDescription, hallDescription } from "@/lib/core/venues/schema"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { renderPdf } from "@/lib/platform/typst"
import { buildDocument } from "@/lib/session/documents/rules/build"
import { documentInput } from "@/lib/session/documents/schema"
import { bigHall, smallHall } from "@/tests/support/paper-plan"
import { sessionPeople, sessionPlan } from "@/tests/support/paper-session"
import { collisions, fontsOf, textOf } from "@/tests/support/pdf-text"

const stage = { name: "主席台", rows: [9, 12].map((seats, n) => ({ label: `${n + 1}`, blocks: [seats] })) }
const tables = (count: number): HallDescription =>
  hallDescription.parse({
    name: "宴会厅",
    sections: [
      {
        name: "宴会厅",
        rows: Array.from({ length: count }, (_, n) => ({ label: `${n + 1}号桌`, blocks: [10], main: n === 0 })),
        numbering: { scheme: "left-to-right" },
        layout: { kind: "round", columns: Math.ceil(Math.sqrt(count)) },
      },
    ],
  })
const halls = {
  small: smallHall,
  county: { ...bigHall(14, 24), stage },
  tables: tables(12),
  people: bigHall(60, 50),
} satisfies Record<string, HallDescription>

const qr = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 2 2"><path d="M0 0h1v1z"/></svg>'

function pdfOf(
  kind: string,
  count: number,
  hall: keyof typeof halls,
  choices: object = {},
  locale: Locale = "zh-CN",
  name = "",
) {
  const people = sessionPeople(count, Math.min(9, count)).map((one) => ({ ...one, name: name || one.name }))
  const paper = {
    plan: sessionPlan(people, halls[hall]),
    version: 3,
    now: new Date("2027-01-10T06:03:00Z"),
    locale,
    t: wordsFor(locale, "documents"),
  }
  const input = documentInput.parse({ kind, meeting: "opening", ...choices })
  const built = buildDocument(paper, input, new Map(people.map(({ id }) => [id, qr])))
  if (!built) throw new Error(`${kind}: nothing to print`)
  return renderPdf(built.template, built.data, { tags: built.tags })
}

const printed = (...of: Parameters<typeof pdfOf>) => textOf(pdfOf(...of))

const CASES: [kind: string, count: number, hall: keyof typeof halls, choices?: object, locale?: Locale][] = [
  ["sign-in", 3, "small"],
  ["sign-in", 90, "county"],
  ["sign-in", 90, "county", { turn: "landscape" }, "en"],
  ["slips", 40, "county"],
  ["slips", 20, "county", {}, "en"],
  ["schedule", 40, "county"],
  ["schedule", 40, "county", {}, "en"],
  ["index", 120, "county"],
  ["index", 120, "county", { size: "a3" }],
  ["index", 120, "county", { size: "a4", order: "pinyin" }, "en"],
  ["read-aloud", 120, "county"],
  ["table-plan", 118, "tables"],
  ["photo", 3, "small"],
  ["photo", 120, "county"],
  ["seat-chart", 3, "small", { size: "a4" }],
  ["seat-chart", 200, "county"],
  ["seat-chart", 200, "county", { size: "a4" }, "en"],
  ["seat-chart", 21, "county", { section: "stage" }],
  ["seat-chart", 118, "tables"],
  ["seat-chart", 400, "people", { view: "stage" }],
  ["name-cards", 54, "county", { posts: "all" }],
  ["name-cards", 54, "county", { posts: "all", cards: "a4-thirds" }],
  ["name-cards", 54, "county", { cards: "200x100" }, "en"],
]

describe("with the longest names and posts", () => {
  it.each(CASES)("%s of %d in the hall %s %j: no text over another or over the edge, one typeface", async (...of) => {
    const pdf = pdfOf(...of)
    const pages = await textOf(pdf)
    expect(pages.length).toBeGreaterThan(0)
    expect(pages.flatMap(collisions)).toEqual([])
    const family = of[0] === "name-cards" ? /^NotoSerif(?:SC)?-/ : /^NotoSans(?:SC)?-/
    expect((await fontsOf(pdf)).filter((font) => !family.test(font))).toEqual([])
  })

  it.each(["ئابدۇرېھىم ئۆتكۈر", "བསྟན་འཛིན"])("%s stands clear of the line below it", async (name) => {
    for (const kind of ["index", "sign-in", "read-aloud"]) {
      const pages = await printed(kind, 9, "county", { size: "a4" }, "zh-CN", name)
      expect(pages.flatMap(collisions), kind).toEqual([])
    }
  })

  it("cards keep off the fold and the edges", async () => {
    const pages = await printed("name-cards", 54, "county", { posts: "all" })
    expect(pages).toHaveLength(54)
    for (const { boxes, width, height } of pages)
      for (const box of boxes) {
        expect(box.left).toBeGreaterThan(15)
        expect(box.right).toBeLessThan(width - 15)
        expect(box.top < height / 2).toBe(box.bottom < height / 2)
      }
  })
})
