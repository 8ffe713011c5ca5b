import { expect, it } from "vitest"
import { wordsFor } from "@/lib/platform/messages"
import { renderPdf } from "@/lib/platform/typst"
import { buildDocument } from "@/lib/session/documents/rules/build"
import { documentInput } from "@/lib/session/documents/schema"
import { bigHall, person, planOf } from "@/tests/support/paper-plan"
import { textOf } from "@/tests/support/pdf-text"

const group = { groupId: "g", groupName: "城关镇代表团", groupShortName: "城关", groupPosition: 1 }

/** How many people stand on each page of the sign-in sheet of one delegation. */
async function perPage(count: number, turn: "portrait" | "landscape"): Promise<number[]> {
  const people = Array.from({ length: count }, (_, n) =>
    person(`p${n}`, `王${String.fromCodePoint(0x4e00 + n)}`, group),
  )
  const paper = {
    plan: planOf(people, bigHall(10, 20)),
    version: 3,
    now: new Date("2027-01-10T06:03:00Z"),
    locale: "zh-CN" as const,
    t: wordsFor("zh-CN", "documents"),
  }
  const built = buildDocument(paper, documentInput.parse({ kind: "sign-in", meeting: "opening", turn }), new Map())
  if (!built) throw new Error("no sign-in sheet")
  const pages = await textOf(renderPdf(built.template, built.data, { tags: built.tags }))
  return pages.map(({ boxes }) => boxes.filter(({ text }) => text.startsWith("王")).length)
}

it.each([
  ["portrait", [6, 20, 23, 24, 25, 26, 48, 50]],
  ["landscape", [15, 16, 17, 31, 33, 48]],
] as const)("no page of a %s sign-in sheet has a lonely last line", async (turn, counts) => {
  for (const count of counts) {
    const pages = await perPage(count, turn)
    expect(
      pages.reduce((sum, one) => sum + one, 0),
      `${count}`,
    ).toBe(count)
    expect(Math.min(...pages), `${count} people on pages of ${pages.join(", ")}`).toBeGreaterThanOrEqual(3)
  }
})

it("a remark is not broken inside a name", async () => {
  const names = ["曾宏邦", "钱有度", "欧阳晓燕", "司马长青"]
  const people = names.map((name, n) => person(`p${n}`, name, group))
  const plan = planOf(people, bigHall(10, 20))
  const away = [0, 2].map((n) => ({ participationId: `p${n}`, standing: "substituted", substituteId: `p${n + 1}` }))
  const paper = {
    plan: { ...plan, meetings: plan.meetings.map((meeting) => ({ ...meeting, away })) },
    version: 3,
    now: new Date("2027-01-10T06:03:00Z"),
    locale: "zh-CN" as const,
    t: wordsFor("zh-CN", "documents"),
  }
  const built = buildDocument(paper, documentInput.parse({ kind: "sign-in", meeting: "opening" }), new Map())
  if (!built) throw new Error("no sign-in sheet")
  const [page] = await textOf(renderPdf(built.template, built.data, { tags: built.tags }))
  const lines = page.boxes.map(({ text }) => text)
  expect(names.map((name) => lines.filter((line) => line.includes(name)).length)).toEqual([2, 2, 2, 2])
})
