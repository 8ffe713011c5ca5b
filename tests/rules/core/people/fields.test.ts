import { describe, expect, it, test } from "vitest"
import { mayEditArea, maySeePersonalData } from "@/lib/core/events/policy"
import { AREAS, type Membership } from "@/lib/core/events/schema"
import { EVENT_PEOPLE } from "@/lib/core/people/rules/import/list"
import { openPart } from "@/lib/core/people/rules/open-part"
import { draftOf, sentOf } from "@/lib/core/people/rules/typed-value"
import { bulkPatch, participantInput, type RosterRow } from "@/lib/core/people/schema"
import { BLANK_PERSON, BULK_FIELDS, FIELD_NAMES, fieldOf } from "@/lib/core/people/schema/fields"
import { type Actor, ROLES } from "@/lib/kernel/actor"
import { planOf } from "./sample"

/** Something said in every field, those of tomorrow among them. */
const said = { line: "某", paragraph: "某", number: 3, tick: true, choice: "某" }
const person: RosterRow = {
  ...BLANK_PERSON,
  ...Object.fromEntries(FIELD_NAMES.map((name) => [name, said[fieldOf(name).kind]])),
  id: "in-1",
  personId: "p-1",
  name: "王伟",
  sex: "MALE",
  category: "DEPUTY",
  ethnicity: "回族",
  unit: "县医院",
  post: "院长",
  phone: "19900001004",
  email: "wang@example.cn",
  groupId: "g-1",
  groupName: "城关镇代表团",
  duty: "团长",
  groupRole: "HEAD",
  listNumber: 7,
  presidiumDuty: "成员",
  rank: 3,
  executiveGroup: "一",
  diet: "不吃辣",
  wheelchair: true,
  nearExit: true,
  companions: 2,
  remark: "轮椅",
  displayName: "王伟",
  groupShortName: "城关",
  groupPosition: 1,
  searchKey: "",
  strokePlace: 0,
  missingGlyphs: [],
  hanging: [0, 0, 0, 0, 0],
}

describe("what is open to everybody who sees the event", () => {
  it.each(FIELD_NAMES)("%s: as its entry says, and hidden unless it says so", (name) => {
    const { open } = fieldOf(name)
    expect(person[name]).not.toEqual(name === "category" ? null : BLANK_PERSON[name])
    expect(openPart(person)[name]).toEqual(open ? person[name] : BLANK_PERSON[name])
  })

  it("is never how to reach somebody or what they need", () => {
    const personal = ["phone", "email", "diet", "wheelchair", "nearExit", "companions", "remark"] as const
    expect(personal.filter((name) => fieldOf(name).open)).toEqual([])
  })

  it("adds nothing to a person of whom less is known", () => {
    expect(openPart({ name: "王伟", companions: 2 })).toEqual({ name: "王伟", companions: 0 })
  })
})

test("whoever may edit people may see their personal data, so the form hides nothing", () => {
  const memberships: Membership[] = [null, { areas: [] }, ...AREAS.map((area) => ({ areas: [area] }))]
  const actors = ROLES.map((role): Actor => ({ kind: "user", id: "u", name: "u", role }))
  const editors = actors.flatMap((actor) =>
    memberships.filter((one) => mayEditArea(actor, one, "people")).map((one) => maySeePersonalData(actor, one)),
  )
  expect(editors.length).toBeGreaterThan(5)
  expect(editors).not.toContain(false)
})

describe("the form", () => {
  it("sends back what it was given", () => {
    const sent = participantInput.parse(sentOf(draftOf(person)))
    const { groupName: _, ...own } = Object.fromEntries(FIELD_NAMES.map((name) => [name, person[name]]))
    expect(sent).toEqual({ ...own, groupId: "g-1" })
  })

  it("of a new person asks for no more than the name", () => {
    expect(participantInput.safeParse(sentOf(draftOf(null))).error?.issues.map(({ path }) => path)).toEqual([["name"]])
    expect(participantInput.safeParse(sentOf({ ...draftOf(null), name: "丁一" })).success).toBe(true)
  })

  it("refuses what a field cannot hold", () => {
    const refused = (typed: object) =>
      participantInput.safeParse(sentOf({ ...draftOf(person), ...typed })).error?.issues.map(({ path }) => path[0])
    expect(refused({ rank: "0" })).toEqual(["rank"])
    expect(refused({ rank: "第一" })).toEqual(["rank"])
    expect(refused({ presidiumDuty: "主席" })).toEqual(["presidiumDuty"])
    expect(refused({ email: "wang" })).toEqual(["email"])
    expect(refused({ post: "长".repeat(201) })).toEqual(["post"])
  })
})

test("several people at once are given the fields marked for it, and no others", () => {
  expect(BULK_FIELDS).toContain("category")
  expect(bulkPatch.safeParse({ category: "STAFF", groupId: "" }).success).toBe(true)
  expect(bulkPatch.safeParse({ phone: "19900001004" }).success).toBe(false)
})

describe("the import", () => {
  it("knows every heading for one column alone, apart from the parts of a name", () => {
    const { familyName: _family, givenName: _given, ...columns } = EVENT_PEOPLE.columns
    const headings = Object.values(columns).flatMap((column) => column.headings.split("|"))
    expect(headings.length).toBeGreaterThan(80)
    expect(headings.filter((one, index) => headings.indexOf(one) !== index)).toEqual([])
  })

  it.each([
    ["wheelchair", "轮椅", "√", true],
    ["nearExit", "靠近出入口", "否", false],
    ["companions", "陪同人数", "２人", 2],
    ["companions", "陪同人数", "12", undefined],
  ] as const)("reads %s “%s” from its own column", (field, heading, text, value) => {
    const rows = [
      ["姓名", heading],
      ["张伟", text],
    ]
    expect(planOf([{ sheet: "Sheet1", rows }]).create[0]?.values[field]).toBe(value)
  })
})
