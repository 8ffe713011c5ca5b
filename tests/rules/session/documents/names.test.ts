import { describe, expect, it } from "vitest"
import { shortAdditions } from "@/lib/core/people/rules/display-names"
import type { Participant } from "@/lib/core/people/schema"
import { hallDescription } from "@/lib/core/venues/schema"
import { wordsFor } from "@/lib/platform/messages"
import { renderPdf } from "@/lib/platform/typst"
import { buildDocument } from "@/lib/session/documents/rules/build"
import { cardFacts } from "@/lib/session/documents/rules/cards/facts"
import type { Paper } from "@/lib/session/documents/rules/paper"
import { DOCUMENT_KINDS, type DocumentKind, documentInput } from "@/lib/session/documents/schema"
import { meeting, person, planOf } from "@/tests/support/paper-plan"
import { collisions, type TextPage, textOf } from "@/tests/support/pdf-text"

const hall = hallDescription.parse({
  name: "宴会厅",
  sections: [
    {
      name: "宴会厅",
      layout: { kind: "round", columns: 2 },
      rows: [1, 2].map((n) => ({ label: `${n}号桌`, blocks: [6], main: n === 1 })),
      numbering: { scheme: "left-to-right" },
    },
  ],
})
const member = (id: string, name: string, more: Partial<Participant> = {}): Participant =>
  person(id, name, { groupId: "g", groupName: "城关镇代表团", groupShortName: "城关", groupPosition: 1, ...more })

/** A document of a meeting that these people chair and attend. */
async function printed(kind: DocumentKind, people: readonly Participant[]): Promise<TextPage[]> {
  const ids = people.map(({ id }) => id)
  const plan = { ...planOf(people, hall), meetings: [meeting("opening", "招待会", { attend: ids, chair: ids })] }
  const paper: Paper = { plan, version: 1, now: new Date(0), locale: "zh-CN", t: wordsFor("zh-CN", "documents") }
  const input = documentInput.parse({ kind, meeting: "opening", size: "a4" })
  const print = (cardFacts(paper, "opening", input) ?? []).map((card) => ({
    card,
    before: null,
    why: ["new" as const],
  }))
  const built = buildDocument(paper, input, new Map(), { print, remove: [] })
  if (!built) throw new Error(`nothing to print: ${kind}`)
  const pdf = await renderPdf(built.template, built.data, { tags: false })
  return textOf(pdf)
}

// The picture of the schedule names nobody.
describe.each(DOCUMENT_KINDS.filter((kind) => kind !== "schedule-picture"))("%s", (kind) => {
  it("tells namesakes of one delegation apart, each beside their name", async () => {
    const units = ["农业局", "卫生院", "供销社"]
    const people = units.map((unit, n) => member(`namesake${n}`, "王伟", { unit, rank: n + 1 }))
    const pages = await printed(kind, people)
    for (const unit of units) {
      const beside = pages.some(({ boxes }) =>
        boxes.some(
          (own) =>
            own.text.includes(unit) &&
            // Not in a list of all three, which does not say who is where.
            (["schedule", "programme-grid", "room-signs"].includes(kind) ||
              units.filter((other) => own.text.includes(other)).length === 1),
        ),
      )
      expect(beside, unit).toBe(true)
    }
    expect(pages.flatMap(collisions)).toEqual([])
  })

  it.each([
    ["spaces", "للل ممم"],
    ["a dot", "للل·ممم"],
    ["too many letters for a line", "ئابدۇللل ئابدۇكېرىپ ئابدۇممم"],
  ])("sets a name in Arabic script with %s from right to left", async (id, name) => {
    const [page] = await printed(kind, [member(id, name)])
    // The upper face of a folded card stands on its head.
    const boxes = page?.boxes.filter(({ top }) => kind !== "name-cards" || top > page.height / 2)
    const holding = (letter: string) => boxes?.find(({ text }) => text.normalize("NFKC").includes(letter))
    const [first, second] = [holding("ل"), holding("م")]
    if (!first || !second) throw new Error("the name is not printed")
    if (first === second) expect(first.text.normalize("NFKC")).toMatch(/ل.*م/)
    else if (Math.abs(first.top - second.top) < first.size / 2) expect(first.left).toBeGreaterThan(second.left)
    else expect(first.top).toBeLessThan(second.top)
  })
})

it.each([
  [
    ["农业局", "卫生院"],
    ["农业局", "卫生院"],
  ],
  [
    ["云溪县第一中学教务处", "云溪县人民医院急诊科"],
    ["第一中学教务", "人民医院急诊"],
  ],
  [
    ["云溪县城关镇第一小学", "云溪县城关镇第二小学"],
    ["关镇第一小学", "关镇第二小学"],
  ],
  [
    ["甲县城关镇中心小学一部", "甲县城关镇中心小学二部", "乙县"],
    ["甲县城关镇中心小学一部", "甲县城关镇中心小学二部", "乙县"],
  ],
])("where there is little room, %j are shortened to %j, and never until they are alike", (units, short) => {
  const people = [member("other", "李娜"), ...units.map((unit) => member(unit, "王伟", { unit }))]
  expect([...shortAdditions(people).values()]).toEqual(short)
})
