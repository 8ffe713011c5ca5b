import { describe, expect, it } from "vitest"
import { columnsOfView, inView, rosterPage } from "@/lib/core/people/rules/roster-page"
import type { RosterPerson } from "@/lib/core/people/schema"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { type RosterView, rosterView, viewQuery, WHOLE_LIST } from "@/lib/core/people/schema/roster-view"

const somebody = (index: number): RosterPerson => ({
  ...BLANK_PERSON,
  id: `in-${index}`,
  personId: `p-${index}`,
  name: `代表${index}`,
  displayName: `代表${index}`,
  category: index % 5 === 0 ? "OBSERVER" : "DEPUTY",
  groupId: `g-${index % 3}`,
  groupName: `第${index % 3}代表团`,
  groupShortName: `${index % 3}团`,
  groupPosition: index % 3,
  rank: index + 1,
  listNumber: index + 1,
  searchKey: `代表${index}`,
  strokePlace: index,
  missingGlyphs: [],
})
const people = Array.from({ length: 250 }, (_, index) => somebody(index))
const at = (part: Partial<RosterView>) => rosterPage(people, { ...WHOLE_LIST, ...part })

describe("the pages of the list", () => {
  it("hold everybody once, in the order of the view", () => {
    const view = { sort: "rank", desc: true }
    const all = [1, 2, 3].flatMap((page) => at({ ...view, page }).rows)
    expect(all.map(({ id }) => id)).toEqual(people.map(({ id }) => id).reverse())
    expect(at(view)).toMatchObject({ total: 250, found: 250, page: 1, pages: 3 })
  })

  it("search and count over everybody, not over one page", () => {
    const found = at({ search: "代表24", page: 1 })
    expect(found.rows.map(({ name }) => name)).toEqual(
      [24, 240, 241, 242, 243, 244, 245, 246, 247, 248, 249].map((n) => `代表${n}`),
    )
    expect(found).toMatchObject({ total: 250, found: 11, pages: 1, categories: { DEPUTY: 200, OBSERVER: 50 } })
  })

  it("behind the last one there is the last one; an empty view has one empty page", () => {
    expect(at({ page: 9 })).toMatchObject({ page: 3, pages: 3 })
    expect(at({ search: "没有" })).toMatchObject({ page: 1, pages: 1, found: 0, rows: [] })
  })

  it("show the columns in which anybody of the whole list has something, in any view", () => {
    const columns = ["listNumber", "name", "category", "groupName", "rank"]
    expect(at({}).columns).toEqual(columns)
    const [first, ...others] = people
    const known = [{ ...(first as RosterPerson), unit: "县医院", companions: 1 }, ...others]
    const found = rosterPage(known, { ...WHOLE_LIST, search: "代表24" })
    expect(found.columns).toEqual([...columns.slice(0, 4), "unit", "rank", "needs"])
    expect(
      rosterPage([{ ...(first as RosterPerson), groupName: "", listNumber: 0, rank: null }], WHOLE_LIST).columns,
    ).toEqual(["name", "category"])
  })

  it.each([
    { answers: 2, email: "a@example.org", contacts: ["email"] },
    { answers: 2, email: "", contacts: ["phone"] },
    { answers: 0, email: "a@example.org", contacts: ["phone", "email"] },
  ])("show $contacts at first beside $answers answers", ({ answers, email, contacts }) => {
    const rows = [{ ...somebody(1), phone: "+447700900123", email }]
    const added = Array.from({ length: answers }, (_, at) => ({
      id: `q${at}`,
      label: "",
      editor: "one",
      isInUse: true,
    }))
    const { shown, offered } = columnsOfView({ rows, added, maySeePersonal: true }, { columns: "" }, "ordinary")
    expect(shown.filter((id) => id === "phone" || id === "email")).toEqual(contacts)
    expect(offered).toContain("phone")
  })

  it("under headings keep the chosen order inside each group", () => {
    const grouped = inView(people.slice(0, 7), { ...WHOLE_LIST, grouped: true, sort: "rank", desc: true })
    expect(grouped.map(({ rank }) => rank)).toEqual([7, 4, 1, 5, 2, 6, 3])
    expect(at({ grouped: true }).groupSizes).toEqual({ "g-0": 84, "g-1": 83, "g-2": 83 })
  })
})

describe("the view in the address", () => {
  it.each<Partial<RosterView>>([
    {},
    { search: "欧阳 & =", category: "STAFF", groupId: "-", need: "rare" },
    { sort: "name", desc: true, grouped: true, page: 7 },
  ])("%j comes back", (part) => {
    const view = { ...WHOLE_LIST, ...part }
    expect(rosterView.parse(Object.fromEntries(new URLSearchParams(viewQuery(view))))).toEqual(view)
  })

  it("says only what is not as usual, and leaves out what cannot be read", () => {
    expect(viewQuery(WHOLE_LIST)).toBe("")
    expect(viewQuery({ ...WHOLE_LIST, page: 2 })).toBe("page=2")
    expect(rosterView.parse({ page: "-3", search: ["a", "b"], desc: "yes", other: "x" })).toEqual(WHOLE_LIST)
    expect(at({ sort: "constructor", need: "toString" }).found).toBe(250)
  })
})
