import { describe, expect, it } from "vitest"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { hallDescription } from "@/lib/core/venues/schema"
import { wordsFor } from "@/lib/platform/messages"
import { renderPdf } from "@/lib/platform/typst"
import { foldEmptyRows } from "@/lib/session/documents/rules/chart/fold-rows"
import { seatChartDocument } from "@/lib/session/documents/rules/chart/seat-chart"
import { enlargeTableSeats } from "@/lib/session/documents/rules/chart/table-seats"
import { fileNameOf } from "@/lib/session/documents/rules/file-name"
import { indexDocument } from "@/lib/session/documents/rules/name-index"
import { type Paper, seatWords } from "@/lib/session/documents/rules/paper"
import { printHistory, printVariant } from "@/lib/session/documents/rules/printed/history"
import { scheduleDocument } from "@/lib/session/documents/rules/schedule"
import { signInDocument } from "@/lib/session/documents/rules/sign-in"
import { slipsDocument } from "@/lib/session/documents/rules/slips"
import { documentInput } from "@/lib/session/documents/schema"
import type { PrintedRecord } from "@/lib/session/documents/schema/printed"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { bigHall, meeting, person } from "@/tests/support/paper-plan"
import { sessionPeople, sessionPlan } from "@/tests/support/paper-session"
import { collisions, textOf } from "@/tests/support/pdf-text"

const paperOf = (plan: PlanSnapshot): Paper => ({
  plan,
  version: 3,
  now: new Date("2027-01-10T06:03:00Z"),
  locale: "zh-CN",
  t: wordsFor("zh-CN", "documents"),
})
const people = sessionPeople(60)
const plan = sessionPlan(people, bigHall(20, 12))

describe("slips", () => {
  it("hold every meeting of every person, on as many slips as they need", async () => {
    const busy = Array.from({ length: 31 }, (_, n) =>
      meeting(`m${n}`, `第${n + 1}次会议：听取和审议关于国民经济和社会发展计划执行情况的报告`, {
        startsAt: new Date(Date.UTC(2027, 0, 12, n)).toISOString(),
        endsAt: new Date(Date.UTC(2027, 0, 12, n + 1)).toISOString(),
        attend: people.slice(0, n % 2 === 0 ? 60 : 9).map(({ id }) => id),
      }),
    )
    const { slips, ...data } = slipsDocument(paperOf({ ...plan, meetings: busy, seating: [] }), new Map())
    for (const { name, id } of people) {
      const own = slips.filter((slip) => slip.name === name).flatMap((slip) => slip.rows.map((row) => row.title))
      const wanted = busy.filter((one) => one.attend.includes(id)).map((one) => one.title)
      expect(wanted.length).toBeGreaterThan(15)
      expect(wanted.filter((title) => !own.includes(title))).toEqual([])
    }
    const first = slips.filter((slip) => slip.name === slips[0]?.name && slip.group === slips[0]?.group)
    expect(first.map((slip) => slip.part).slice(0, 2)).toEqual(["1/7", "2/7"])
    const pages = await textOf(renderPdf("slips", { ...data, slips: slips.slice(0, 40) }, { tags: false }))
    expect(pages.flatMap(collisions)).toEqual([])
  })
})

describe("the sign-in sheet", () => {
  it.each(["portrait", "landscape"] as const)("%s: the signature is the widest, all columns fill the sheet", (turn) => {
    const sheet = signInDocument(paperOf(plan), "opening", turn)
    const widths = new Map(sheet?.columns.map(({ kind }, at) => [kind, sheet.widths[at] ?? 0]))
    expect(Math.max(...widths.values())).toBe(widths.get("signature"))
    expect([...widths.values()].reduce((sum, width) => sum + width, 0)).toBeCloseTo(turn === "portrait" ? 182 : 269)
  })
  it("leaves out columns in which nobody has an entry", () => {
    const bare = sessionPlan([person("a", "王伟"), person("b", "李娜")], bigHall(1, 4))
    const columns = signInDocument(paperOf({ ...bare, seating: [] }), "opening")?.columns.map(({ kind }) => kind)
    expect(columns).toEqual(["number", "name", "signature", "time", "remark"])
  })
})

describe("the index", () => {
  const index = indexDocument(paperOf(sessionPlan(sessionPeople(400), bigHall(20, 30))), "opening", "strokes", "a4")
  it("repeats the heading of a group on every column and page it goes on in", () => {
    const columns = index?.pages.flat() ?? []
    expect(columns.length).toBeGreaterThan(10)
    const begun = new Set<string>()
    for (const lines of columns) {
      const [top] = lines
      expect(top && "head" in top).toBe(true)
      expect(lines.at(-1)).not.toHaveProperty("head")
      for (const line of lines) {
        if (!("head" in line)) continue
        const plain = line.head.replace("（续）", "")
        expect(begun.has(plain)).toBe(line.head !== plain)
        begun.add(plain)
      }
    }
  })
  it("has everybody once, and says more than the name only where that tells people apart", () => {
    const entries = index?.pages.flat(2).filter((line) => !("head" in line))
    expect(entries).toHaveLength(400)
    const women = [person("a", "李萌", { sex: "FEMALE" }), person("b", "王伟", { sex: "FEMALE" }), person("c", "王伟")]
    const notes = indexDocument(paperOf(sessionPlan(women, bigHall(1, 8))), "opening")
    expect(notes?.groups.flatMap((group) => group.entries.map(({ name, note }) => name + note))).toEqual([
      "王伟代表（女）",
      "王伟代表",
      "李萌代表",
    ])
  })
})

describe("the schedule", () => {
  it("says parallel meetings of the delegations in one line and their rooms in one table", () => {
    const { days, rooms } = scheduleDocument(paperOf(plan))
    expect(days[1]?.rows.map(({ part, title, place }) => [part, title, place])).toEqual([
      ["上午", "第一次全体会议", "人民会堂大礼堂（1层）"],
      ["下午", "工作午餐", ""],
      ["下午", "各代表团审议政府工作报告", "见会场安排表"],
    ])
    expect(rooms).toHaveLength(1)
    expect(rooms[0]?.titles).toHaveLength(2)
    expect(rooms[0]?.rows).toHaveLength(9)
    expect(rooms[0]?.rows[8]).toEqual({ who: "第9代表团", place: "人民会堂9号会议室（2层）" })
    expect(scheduleDocument(paperOf(plan), { fold: false }).days[1]?.rows).toHaveLength(12)
  })
})

describe("a chart uses its sheet", () => {
  const geometry = hallGeometry(bigHall(20, 12))
  const rowsUsed = (...rows: number[]) =>
    new Set(geometry.seats.filter((seat) => rows.includes(seat.rowIndex)).map((seat) => seat.id))
  it.each([
    ["at the back", [0, 1, 2], ["4—20"]],
    ["in the middle and at the back", [0, 9, 10], ["2—9", "12—20"]],
    ["two rows only", [0, 3, 6, 9, 12, 15, 18], []],
    ["everywhere", [], []],
  ] as const)("empty rows %s", (_, rows, gone) => {
    const used = rowsUsed(...rows)
    const { geometry: drawn, folded } = foldEmptyRows(geometry, used)
    expect(folded.map(({ first, last }) => `${first}—${last}`)).toEqual(gone)
    expect([...used].filter((id) => !drawn.seats.some((seat) => seat.id === id))).toEqual([])
    expect(drawn.height < geometry.height).toBe(gone.length > 0)
    for (const seat of drawn.seats) expect(seat.y).toBeLessThan(drawn.height)
  })

  it.each(["round", "long", "classroom", "u", "square"])(
    "names at %s tables are larger than chairs and overlap nothing",
    (kind) => {
      const rows = [1, 2, 3, 4, 5, 6].map((n) => ({ label: `${n}`, blocks: [10] }))
      const layout = { kind, ...(kind === "round" ? { columns: 3 } : kind === "classroom" ? { perTable: 2 } : {}) }
      const numbering = { scheme: "left-to-right" }
      const hall = hallDescription.parse({ name: "厅", sections: [{ name: "厅", rows, numbering, layout }] })
      const before = hallGeometry(hall)
      const { seats, size } = enlargeTableSeats(before)
      expect(size.w * size.h).toBeGreaterThan(0.84 * 0.54)
      const over = seats.flatMap((one, index) =>
        seats.slice(index + 1).filter((two) => {
          const across = Math.abs(one.x - two.x)
          const down = Math.abs(one.y - two.y)
          return across < size.w - 0.02 && down < size.h - 0.02
        }),
      )
      expect(over).toEqual([])
    },
  )

  it("sets names up to eight characters in one size", () => {
    const chart = seatChartDocument(paperOf(plan), "opening", { size: "a4", tiles: "1x1", view: "hall", section: "" })
    const short = chart?.seats.filter(({ name }) => /^[\p{Script=Han}·\s]{2,9}$/u.test(name)) ?? []
    expect(short.length).toBeGreaterThan(30)
    expect(new Set(short.map((seat) => seat.size)).size).toBe(1)
  })
})

describe("the history of prints", () => {
  it("has one line for each document, the newest first, and names its variant", () => {
    const print = (hour: number, kind: string, choices: Record<string, string>): PrintedRecord => ({
      id: `${hour}`,
      kind,
      meetingId: "opening",
      versionNumber: 1,
      releaseNumber: null,
      contents: { kind: "seats", section: "", seats: [], choices },
      userName: "周海燕",
      createdAt: new Date(Date.UTC(2027, 0, 10, hour)),
    })
    const prints = [
      print(9, "seat-chart", { size: "a4", view: "stage" }),
      print(8, "index", { order: "pinyin" }),
      print(7, "seat-chart", {}),
      print(6, "seat-chart", { view: "stage", size: "a4" }),
    ]
    const history = printHistory(prints).map(({ latest, earlier }) => [
      printVariant(paperOf(plan), latest),
      earlier.length,
    ])
    expect(history).toEqual([
      ["台上看 A4", 1],
      ["按拼音 A3", 0],
      ["A3", 0],
    ])
  })
})

describe("a label with its unit", () => {
  it.each([
    [{ section: "", row: "1号桌", label: "5", at: "table" }, "1号桌5座"],
    [{ section: "", row: "主桌", label: "1", at: "table" }, "主桌1座"],
    [{ section: "二楼", row: "A排", label: "3" }, "二楼A排3座"],
    [{ section: "", row: "12", label: "3" }, "12排3座"],
  ] as const)("%j is %s", (seat, words) => expect(seatWords(paperOf(plan), seat)).toBe(words))
})

describe("file names", () => {
  it.each([
    [{ kind: "seat-chart" }, "座次图 A3 第3版.pdf"],
    [{ kind: "seat-chart", view: "stage", size: "a4", tiles: "2x1" }, "座次图 台上看 拼贴 2×1 张 A4 第3版.pdf"],
    [{ kind: "seat-chart", section: "stage" }, "座次图 主席台 A3 第3版.pdf"],
    [{ kind: "seat-chart", section: "0", meeting: "opening" }, "座次图 一楼 A3 第3版.pdf"],
    [{ kind: "name-cards", ground: "red", part: "stage" }, "座次图 主席台 红底黑字 A4 对折 第3版.pdf"],
    [{ kind: "sign-in", turn: "landscape" }, "座次图 横向 A4 第3版.pdf"],
    [{ kind: "sign-in", format: "xlsx" }, "座次图 第3版.xlsx"],
  ])("%j: %s", (input, name) => {
    expect(fileNameOf(paperOf(plan), documentInput.parse(input), "座次图")).toBe(name)
  })
})
