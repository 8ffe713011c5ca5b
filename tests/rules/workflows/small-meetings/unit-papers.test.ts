import { expect, it } from "vitest"
import { wordsFor } from "@/lib/platform/messages"
import { renderParts, renderPdf } from "@/lib/platform/typst"
import { reportPart } from "@/lib/session/documents/rules/report-part"
import type { PlaceRow } from "@/lib/workflows/placeholders/schema/place"
import { unitPaper } from "@/lib/workflows/small-meetings/rules/unit-papers"
import { unitPaperInput } from "@/lib/workflows/small-meetings/schema/unit-papers"
import { planOf, smallHall } from "@/tests/support/paper-plan"
import { collisions, textOf } from "@/tests/support/pdf-text"

const places = Array.from({ length: 40 }, (_, index): PlaceRow => {
  const isUnnamed = index % 13 === 5
  return {
    id: `p${index}`,
    attendeeId: `p${index}`,
    isUnitPlace: index > 2,
    unit: index % 3 === 0 ? "Northumberland and Tyneside Fire and Rescue Service" : "Public Health",
    askedFor: "Chief executive",
    isObserver: index === 9,
    isOnline: index === 11,
    name: isUnnamed ? "" : index % 2 === 0 ? "Alexandra Featherstonehaugh" : "Tom Lee",
    post: index % 2 === 0 ? "Deputy Director of Emergency Planning" : "Chair",
    inPlaceOf: index === 7 ? "Margaret Okonkwo" : "",
    expectedName: "",
    expectedPost: "",
    reason: "",
    state: index === 4 ? "leave" : isUnnamed ? "absent" : "present",
    request: null,
    liaison: null,
    seat: { section: index < 3 ? "Top table" : "", row: "2", label: String(index), at: "row" },
  }
})

it.each(unitPaperInput.shape.paper.options)("keeps long English names inside their columns: %s", async (kind) => {
  const documents = wordsFor("en", "documents")
  const words = { t: wordsFor("en", "unitPapers"), documents, locale: "en" } as const
  const report = unitPaper(kind, { title: "Resilience Forum", subtitle: "" }, places, words)
  const paper = { plan: planOf([], smallHall), version: 1, now: new Date(0), locale: "en", t: documents } as const
  const pdf = renderPdf("report", reportPart(paper, report).data, { tags: false })
  const pages = await textOf(pdf)
  expect(pages[0].boxes.map(({ text }) => text).join(" ")).toContain("Featherstonehaugh")
  expect(pages.flatMap(collisions)).toEqual([])
})

it.each(unitPaperInput.shape.paper.options)(
  "names the head of a unit that sent apologies without a name: %s",
  (kind) => {
    const words = { t: wordsFor("en", "unitPapers"), documents: wordsFor("en", "documents"), locale: "en" } as const
    const excused = { ...places[4], name: "", expectedName: "Ida Moss", expectedPost: "Mayor" }
    const text = JSON.stringify(unitPaper(kind, { title: "Forum", subtitle: "" }, [excused], words))
    expect(text).toMatch(/Ida Moss.*Mayor/)
  },
)

it("lists who is not there yet once check-in has begun", () => {
  const words = { t: wordsFor("en", "unitPapers"), documents: wordsFor("en", "documents"), locale: "en" } as const
  const some = [
    places[0],
    { ...places[1], state: "named" },
    { ...places[5], state: "present", expectedName: "Ida Moss" },
  ]
  const text = JSON.stringify(unitPaper("absences", { title: "Forum", subtitle: "" }, some, words))
  expect(text).toMatch(/Not here yet.*Tom Lee/)
  expect(text).not.toMatch(/Ida Moss|Alexandra/)
})

const CHINESE = {
  t: wordsFor("zh-CN", "unitPapers"),
  documents: wordsFor("zh-CN", "documents"),
  locale: "zh-CN",
} as const

it("says in the list of attendees who came, once heads are counted", () => {
  const some = [places[0], places[4], { ...places[1], state: "absent" }]
  const text = JSON.stringify(unitPaper("list", { title: "Forum", subtitle: "" }, some, CHINESE))
  expect(text).toMatch(/应到3人，实到1人，请假1人，缺席1人.*Alexandra[^\]]*已到.*Tom Lee[^\]]*缺席/)
})

it("numbers the pages of each paper by itself when several are in one file", async () => {
  const paper = {
    plan: planOf([], smallHall),
    version: 1,
    now: new Date(0),
    locale: "zh-CN",
    t: CHINESE.documents,
  } as const
  const parts = [2, 16, 2].map((count) =>
    reportPart(paper, unitPaper("sign-in", { title: "Forum", subtitle: "" }, places.slice(0, count), CHINESE)),
  )
  const pages = await textOf(renderParts(parts, { tags: false }))
  const numbers = pages.map(({ boxes }) =>
    /第(\d+)页，共(\d+)页/
      .exec(
        boxes
          .map(({ text }) => text)
          .join("")
          .replace(/\s/g, ""),
      )
      ?.slice(1)
      .join("/"),
  )
  expect(numbers).toEqual(["1/1", "1/2", "2/2", "1/1"])
})
