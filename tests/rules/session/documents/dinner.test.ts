import { describe, expect, it } from "vitest"
import { toFloorPlan } from "@/lib/core/venues/rules/floor-plan/convert"
import { layOutTables } from "@/lib/core/venues/rules/floor-plan/first-layout"
import { CHAIR_RADIUS } from "@/lib/core/venues/rules/floor-plan/name-places"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { renderPdf } from "@/lib/platform/typst"
import { buildDocument } from "@/lib/session/documents/rules/build"
import { cateringList, dietBeyondDish, withLateGuests } from "@/lib/session/documents/rules/catering"
import { chartWays } from "@/lib/session/documents/rules/chart/advice"
import { looksFor } from "@/lib/session/documents/rules/chart/looks"
import { findDinner } from "@/lib/session/documents/rules/dinner/dinner"
import { floorPlanFits } from "@/lib/session/documents/rules/dinner/floor-plan"
import { posterFits } from "@/lib/session/documents/rules/dinner/poster"
import { seatsOn } from "@/lib/session/documents/rules/printed/contents"
import { differingLines } from "@/lib/session/documents/rules/printed/stale-sheets"
import { DINNER_KINDS, documentInput } from "@/lib/session/documents/schema"
import { dinnerHall, dinnerPaper, guestNames } from "@/tests/support/dinner-plan"
import { bigHall, person, planOf } from "@/tests/support/paper-plan"
import { collisions, textOf } from "@/tests/support/pdf-text"

const build = (paper, kind: string, choices = {}) =>
  buildDocument(paper, documentInput.parse({ kind, meeting: "opening", ...choices }), new Map())
const pagesOf = ({ template, data }) => textOf(renderPdf(template, data, { tags: false }))
const bare = (text: string): string => text.replace(/\s/g, "")
const textIn = (pages): string => bare(pages.flatMap(({ boxes }) => boxes.map(({ text }) => text)).join(""))

const NAMES = guestNames(78)
const dinner = dinnerPaper(NAMES, dinnerHall(8))
const gala = dinnerPaper(guestNames(150), dinnerHall(15))

describe.each(["en", "zh-CN"] as const)("the papers of a dinner in %s", (locale) => {
  it.each([
    ["floor-plan", { size: "a4" }, 1],
    ["floor-plan", { size: "a1", view: "stage" }, 1],
    ["seat-chart", {}, 1],
    ["poster", { size: "a2" }, 1],
    ["table-cards", {}, 8],
    ["name-cards", { cards: "tent" }, 13],
    ["name-cards", { cards: "flat", spares: 3 }, 9],
  ])("%s %j has every name whole, no version or page number, and %d sheets", async (kind, choices, sheets) => {
    const names = guestNames(78, locale)
    const pages = await pagesOf(build(dinnerPaper(names, dinnerHall(8, locale), locale), kind, choices))
    const text = textIn(pages)
    expect(names.filter((name) => !text.includes(bare(name)))).toEqual([])
    expect(text).not.toMatch(/Version|Page\d|Printed|Participants|Draft|第\d+[版页]|印制于|草稿/)
    expect(pages).toHaveLength(sheets)
  })
})

it.each([...DINNER_KINDS, "name-cards"])("%s of the draft says so on every sheet", async (kind) => {
  const pages = await pagesOf(
    build({ ...dinnerPaper(NAMES.slice(0, 12), dinnerHall(3)), version: null }, kind, { cards: "flat" }),
  )
  expect(pages.filter((page) => !textIn([page]).includes("Draft"))).toEqual([])
})

it.each(DINNER_KINDS)("a hall of rows has no %s", (kind) => {
  expect(build(dinnerPaper(NAMES, bigHall(8, 12)), kind)).toBeNull()
})

describe("the floor plan", () => {
  it("answers for the seat chart only at an ordinary event", () => {
    expect(build(dinner, "seat-chart").template).toBe("floor-plan")
    expect(build(dinner, "seat-chart", { tiles: "2x2" }).template).toBe("seat-chart")
    expect(build({ ...dinner, assembly: "congress" }, "seat-chart").template).toBe("seat-chart")
  })

  it("says from which size of paper a gala can be read", () => {
    const fits = floorPlanFits(findDinner(gala, "opening"))
    expect(fits.map(({ size, readable }) => [size, readable])).toEqual([
      ["a4", false],
      ["a3", true],
      ["a2", true],
      ["a1", true],
    ])
  })

  /** Sixteen round tables in a grid, with this much space between their chairs. */
  const tightHall = (gap: number) => {
    const hall = layOutTables("Ballroom", Array(16).fill({ chairs: 10 }))
    const { seats, tables } = hallGeometry(hall)
    const pitch = 2 * (Math.hypot(seats[0].x - tables[0].x, seats[0].y - tables[0].y) + CHAIR_RADIUS) + gap
    for (const [at, { table }] of hall.sections[0].rows.entries())
      Object.assign(table, { x: ((at % 4) + 0.5) * pitch, y: (Math.floor(at / 4) + 0.5) * pitch })
    return { ...hall, floorPlan: { width: 4 * pitch, height: 4 * pitch, items: [] } }
  }

  it.each([0.1, 0.7, 1.4, 3])("is readable on A2 with %d seat units between the chairs", async (gap) => {
    const names = guestNames(160)
    const paper = dinnerPaper(names, tightHall(gap))
    const fit = floorPlanFits(findDinner(paper, "opening")).find(({ size }) => size === "a2")
    expect(fit).toMatchObject({ readable: true, ...(gap > 1 && { sheets: 1 }) })
    const built = build(paper, "floor-plan", { size: "a2" })
    const sizes = [...built.data.names, ...built.data.lists].map(({ size }) => size)
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(7)
    const text = textIn(await pagesOf(built))
    expect(names.filter((name) => !text.includes(bare(name)))).toEqual([])
    expect(built.data.chairs.filter(({ number }) => number)).toHaveLength(160 - built.data.names.length)
  })

  it("does not shrink the names of the whole room for two close tables", () => {
    const hall = dinnerHall(16)
    const sizesIn = () =>
      build(dinnerPaper(guestNames(160), hall), "floor-plan", { size: "a1" }).data.names.map(({ size }) => size)
    const usual = Math.max(...sizesIn())
    const [first, second] = hall.sections[0].rows.slice(4)
    second.table = { ...first.table, x: first.table.x + 6.6 }
    const sizes = sizesIn()
    expect(sizes.filter((size) => size >= usual * 0.85).length).toBeGreaterThan(100)
    expect(new Set(sizes).size).toBeLessThanOrEqual(3)
  })

  const withCloseTables = (hall, apart: number) => {
    const [first, second] = hall.sections[0].rows
    second.table = { ...first.table, x: first.table.x + apart }
    return hall
  }

  it.each([
    ["beside the chairs", tightHall(5), "a2", [160, 0, 0]],
    ["on the tables", tightHall(0.7), "a2", [0, 16, 0]],
    ["in a panel", withCloseTables(tightHall(3), 2), "a3", [0, 0, 16]],
  ])("has the names of all round tables %s", async (_, hall, size, counts) => {
    const guests = guestNames(166).slice(6)
    const built = build(dinnerPaper(guests, hall), "floor-plan", { size })
    const { names, lists, walls, sheet } = built.data
    const panel = lists.filter(({ round }) => !round)
    expect([names.length, lists.length - panel.length, panel.length]).toEqual(counts)
    const overlap = (a, b): boolean =>
      Math.abs(a.x - b.x) < (a.w + b.w) / 2 - 0.1 && Math.abs(a.y - b.y) < (a.h + b.h) / 2 - 0.1
    expect(panel.filter((list) => [walls, ...panel].some((other) => other !== list && overlap(list, other)))).toEqual(
      [],
    )
    expect(panel.filter(({ x, y, w, h }) => x + w / 2 > sheet.width || y + h / 2 > sheet.height)).toEqual([])
    const pages = await pagesOf(built)
    expect(pages).toHaveLength(1)
    expect(guests.filter((name) => !textIn(pages).includes(bare(name)))).toEqual([])
  })

  it("lists the guests on a second sheet if a panel would leave too little for the room", async () => {
    const names = guestNames(160).map((name) => `${name} of Northumberland and Westmorland`)
    const paper = dinnerPaper(names, withCloseTables(tightHall(0.1), 2))
    const pages = await pagesOf(build(paper, "floor-plan", { size: "a4" }))
    expect(pages.length).toBeGreaterThan(1)
    expect(names.filter((name) => !textIn(pages.slice(1)).includes(bare(name)))).toEqual([])
  })
})

it.each(DINNER_KINDS)("%s is headed by the event, and names the session if there are others", async (kind) => {
  const paper = dinnerPaper(NAMES.slice(0, 4), dinnerHall(3))
  const [meeting] = paper.plan.meetings
  const among = (title: string) => {
    const meetings = [
      { ...meeting, title },
      { ...meeting, id: "other" },
    ]
    return build({ ...paper, plan: { ...paper.plan, meetings } }, kind)
  }
  const { head } = build(paper, kind).data
  expect(head.heading).toBe("Harlow Trust")
  expect(head.subtitle).not.toContain(meeting.title)
  expect(among("Harlow Trust").data.head.subtitle).toBe(head.subtitle)
  expect(textIn(await pagesOf(among("Supper")))).toContain("HarlowTrustSupper")
})

it("marks meals, diets and wheelchairs only when it is given them, and explains each mark", () => {
  const diners = new Map([
    ["p0", { meal: "Beef", hasDiet: true, usesWheelchair: false }],
    ["p1", { meal: "Salmon", hasDiet: false, usesWheelchair: true }],
  ])
  const plan = build({ ...dinner, diners }, "floor-plan").data
  expect(plan.chairs.filter(({ mark }) => mark)).toMatchObject([
    { mark: "B*", wheelchair: false },
    { mark: "S", wheelchair: true },
  ])
  expect(plan.key.map(({ mark, text }) => `${mark} ${text}`)).toEqual(["B Beef", "S Salmon", "* Dietary need"])
  const { cards } = build({ ...dinner, diners }, "name-cards", { cards: "tent" }).data
  expect(cards.slice(0, 3).map(({ mark }) => mark)).toEqual(["B*", "S", ""])
  expect(build(dinner, "floor-plan").data).toMatchObject({ key: [], wheelchair: "" })
})

describe("the poster", () => {
  it("goes by surname and gives each guest's table", () => {
    const paper = dinnerPaper(["Zoë Abbott", "Ann Young", "Dr Mia Brennan"], dinnerHall(3))
    const lines = build(paper, "poster").data.pages.flat(2)
    expect(lines.map((line) => line.head ?? `${line.lines.join(" ")}: ${line.table} ${line.tableName}`)).toEqual([
      ...["A", "Zoë Abbott: 1 Top table"],
      ...["B", "Dr Mia Brennan: 1 Top table"],
      ...["Y", "Ann Young: 1 Top table"],
    ])
  })

  it("has one line for an organisation's unnamed places at a table, under the organisation's first word", () => {
    const paper = dinnerPaper([...Array(3).fill("Apex Homes"), "Mason & Reed", "Ann Young"], dinnerHall(3))
    const people = paper.plan.people.map((guest, at) => (at < 4 ? { ...guest, entryKind: "placeholder" } : guest))
    const lines = build({ ...paper, plan: { ...paper.plan, people } }, "poster").data.pages.flat(2)
    expect(lines.map((line) => line.head ?? line.lines.join(" ")).join()).toBe(
      "A,Apex Homes guests,M,Mason & Reed guests,Y,Ann Young",
    )
  })

  it("files a guest under the spelling that is stored for sorting, and other scripts last", () => {
    const paper = dinnerPaper(["王伟", "José García Álvarez", "Ann Young"], dinnerHall(3))
    const { event } = paper.plan
    const settings = { ...event.settings, sortAs: { p1: "García Álvarez, José" } }
    const { pages } = build({ ...paper, plan: { ...paper.plan, event: { ...event, settings } } }, "poster").data
    expect(pages.flat(2).flatMap(({ head }) => head ?? [])).toEqual(["G", "Y", "Other names"])
  })

  it.each(["a3", "a2", "a1"])("never leaves a table's number alone on a line on %s", (size) => {
    const lines = build(gala, "poster", { size }).data.pages.flat(2)
    expect(lines.filter((line) => line.lines?.at(-1) === "")).toEqual([])
  })

  it.each(["a4", "a3", "a2"])("shows all guests of a table alike on %s, and always names the main table", (size) => {
    const entries = build(gala, "poster", { size })
      .data.pages.flat(2)
      .filter(({ table }) => table)
    const shown = [...new Set(entries.map(({ table, tableName }) => `${table} ${tableName}`))]
    expect(shown).toHaveLength(15)
    expect(shown).toContain("1 Top table")
  })

  it("takes more sheets instead of type that cannot be read", async () => {
    const fits = posterFits(gala, findDinner(gala, "opening"))
    expect(fits.map(({ sheets }) => sheets)).toEqual([2, 1, 1, 1])
    expect(Math.min(...fits.map(({ points }) => points))).toBeGreaterThanOrEqual(10)
    expect((await pagesOf(build(gala, "poster", { size: "a4" }))).flatMap(collisions)).toEqual([])
  })
})

it.each([
  ["poster", {}],
  ["table-cards", {}],
  ["name-cards", { cards: "tent" }],
])("%s has honorifics, each once", async (kind, choices) => {
  const honorifics = new Map(Object.entries({ p0: "Lady", p1: "Dr", p2: "女士" }))
  const paper = { ...dinnerPaper(["Ann Young", "Dr Mia Brennan", "王芳"], dinnerHall(3)), honorifics }
  const text = textIn(await pagesOf(build(paper, kind, choices)))
  for (const name of ["LadyAnnYoung", "DrMiaBrennan", "王芳女士"]) expect(text).toContain(name)
  expect(text).not.toContain("DrDr")
})

it.each([
  ["vegetarian", "Vegetarian", ""],
  ["vegetarian", "素食", ""],
  ["Coeliac; vegetarian", "Vegetarian", "Coeliac"],
  ["Vegan tart, with salad", "Vegan tart, with salad", ""],
  ["vegetarian", "Beef", "vegetarian"],
  ["vegetarian", "Vegetarian soup · Beef", "vegetarian"],
  ["Vegetarian, no eggs", "Vegetarian", "Vegetarian, no eggs"],
  ["vegetarian", undefined, "vegetarian"],
])("the diet %s with the dish %s leaves the need “%s”", (diet, meal, need) => {
  expect(dietBeyondDish(diet, meal)).toBe(need)
})

it("gives the caterer totals, then needs, then the guests by table and dish", () => {
  const needs = new Map(
    NAMES.map((_, at) => [
      `p${at}`,
      { diet: at === 11 ? "Nut allergy" : "", access: "", meal: at % 2 ? "Fish" : "Beef" },
    ]),
  )
  const { blocks } = cateringList(dinner, "opening", needs).report
  expect(blocks.map(({ title, rows }) => [title, rows.length])).toEqual([
    ["Meals by table", 9],
    ["Dietary and access needs", 1],
    ["Meals by seat", 16],
  ])
  expect([blocks[0].rows[0].at(-1), blocks[0].rows.at(-1).at(-1)]).toEqual([10, NAMES.length])
  expect(blocks[1].rows).toEqual([["Table 2", "2", NAMES[11], "Fish", "Nut allergy", ""]])
  expect(blocks[2].rows[2][2]).toContain(`1\u00a0${NAMES[10]}`)
})

it("orders place cards by table number and seat, wherever the tables stand", () => {
  const hall = dinnerHall(3)
  for (const [at, label] of ["10", "9", "2"].entries()) hall.sections[0].rows[at].label = label
  const { cards } = build(dinnerPaper(NAMES.slice(0, 30), hall), "name-cards", { cards: "flat" }).data
  expect([0, 1, 9, 10, 20].map((at) => cards[at].seat)).toEqual([
    "Table 2, seat 1",
    "Table 2, seat 2",
    "Table 2, seat 10",
    "Table 9, seat 1",
    "Table 10, seat 1",
  ])
})

describe("what outdates a print", () => {
  const swapped = (a: number, b: number) => {
    const [seating] = dinner.plan.seating
    const seats = seating.seats.map((seat, at) => ({
      ...seat,
      participationId: `p${at === a ? b : at === b ? a : at}`,
    }))
    return { ...dinner, plan: { ...dinner.plan, seating: [{ ...seating, seats }] } }
  }
  const withFirstTable = (change: object) => {
    const hall = dinnerHall(8)
    Object.assign(hall.sections[0].rows[0].table, change)
    return dinnerPaper(NAMES, hall)
  }
  it.each([
    ["a swap at one table", swapped(0, 1), [2, 0, 0, 0]],
    ["a swap between tables", swapped(0, 11), [2, 2, 2, 0]],
    ["a moved table", withFirstTable({ x: 9 }), [10, 0, 0, 0]],
    ["a renamed table", withFirstTable({ name: "Orchard" }), [10, 10, 1, 1]],
  ])("%s", (_, after, counts) => {
    const papers = [
      ["floor-plan", {}],
      ["poster", {}],
      ["table-cards", {}],
      ["table-cards", { guests: "none" }],
    ] as const
    const changed = papers.map(([kind, choices]) =>
      differingLines(seatsOn(dinner, "opening", kind, "", choices), seatsOn(after, "opening", kind, "", choices)),
    )
    expect(changed.map(({ length }) => length)).toEqual(counts)
  })
})

it("leaves off the caterer's list a guest who attends online in the draft", () => {
  const plan = { ...dinner.plan, meetings: dinner.plan.meetings.map((meeting) => ({ ...meeting, kind: "MEAL" })) }
  const draft = { ...plan, people: plan.people.map((person) => ({ ...person, attendsOnline: person.id === "p3" })) }
  const { people, detailed } = cateringList(
    { ...dinner, plan: withLateGuests(plan, draft) },
    "opening",
    new Map([["p3", { diet: "Vegan", access: "" }]]),
  )
  expect(people).toEqual([])
  expect(detailed.flatMap(({ rows }) => rows.flat())).toContain(NAMES.length - 1)
})

it("totals the caterer's diets by table", () => {
  const needs = new Map(
    Object.entries({ p0: "Vegan", p1: "vegan", p2: "No nuts", p11: "Vegan" }).map(([id, diet]) => [
      id,
      { diet, access: "" },
    ]),
  )
  const { blocks } = cateringList(dinner, "opening", needs).report
  expect(blocks.find(({ title }) => title === "Dietary needs by table").rows).toEqual([
    ["Table 1 · Top table", "Vegan", 2],
    ["Table 1 · Top table", "No nuts", 1],
    ["Table 2", "Vegan", 1],
  ])
})

describe("the seat chart", () => {
  const crowded = dinnerPaper(NAMES, bigHall(3, 30))

  it("leaves out no letter of a name, however small the seats are", () => {
    const letters = (name: string): string => name.replace(/[\s-]/g, "")
    const { seats, guests } = build(crowded, "seat-chart", { size: "a4" }).data
    expect(seats.slice(0, 78).map(({ name }) => letters(name))).toEqual(NAMES.map(letters))
    expect(guests.flat()).toHaveLength(78)
  })

  it("offers a larger sheet for names that are too small", () => {
    const ways = chartWays(crowded, "opening", { view: "hall", section: "" })
    const way = ways.find(({ size, tiles }) => size === "a4" && tiles === "1x1")
    expect(way).toMatchObject({ readable: false, better: { size: "a1", sheets: 1 } })
  })

  it("keeps the boxes around a table apart", () => {
    const { seats } = build({ ...dinner, assembly: "congress" }, "seat-chart").data
    const touch = (a, b): boolean => Math.abs(a.x - b.x) < a.w + 0.2 && Math.abs(a.y - b.y) < a.h + 0.2
    expect(seats.filter((seat) => seats.some((other) => other !== seat && touch(seat, other)))).toEqual([])
  })

  it("draws the zones, doors and turned objects of a floor plan with rows", async () => {
    const hall = toFloorPlan(bigHall(4, 12))
    const items = [
      { key: "a", kind: "area", name: "Bar", x: 4, y: 14, width: 4, height: 2, angle: 210 },
      { key: "b", kind: "door", name: "Entrance", x: 0, y: 8, width: 3, height: 1 },
    ]
    const paper = dinnerPaper(["Ann Young"], { ...hall, floorPlan: { ...hall.floorPlan, height: 18, items } })
    const built = build(paper, "seat-chart")
    expect(built.data.zones).toMatchObject([{ name: "Bar", turn: 30 }])
    expect(textIn(await pagesOf(built))).toMatch(/Bar.*Entrance/)
  })

  it.each([
    ["North delegation", "North", "North delegation"],
    ["North delegation", "ND", "ND"],
  ])("heads %s (%s) in its legend with %s", (groupName, groupShortName, abbreviation) => {
    const plan = planOf([person("a", "Ann Young", { groupId: "g", groupName, groupShortName })], bigHall(1, 4))
    expect(looksFor({ ...dinner, plan }, ["a"]).looks).toMatchObject([{ label: groupName, abbreviation }])
  })
})
