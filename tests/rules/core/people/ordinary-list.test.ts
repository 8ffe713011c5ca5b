import { expect, test } from "vitest"
import { entriesOf } from "@/lib/core/people/rules/import/entry"
import { planEventPeople } from "@/lib/core/people/rules/import/event-plan"
import { ORDINARY_PEOPLE } from "@/lib/core/people/rules/import/list"
import { readSheets } from "@/tests/support/imports/read"
import { LONDON, pretendProfile } from "@/tests/support/office-profile"
import { NOBODY, tablesOf } from "./sample"

async function read(text: string, situation = NOBODY) {
  const assembly = "ordinary"
  return readSheets(
    ORDINARY_PEOPLE,
    { groups: [], hasGroups: true, assembly },
    await tablesOf("a.csv", Buffer.from(text)),
    {
      judge: (rows) => planEventPeople(entriesOf(rows, { category: "DEPUTY", assembly }), situation),
    },
  )
}

test.each([
  ["饮食要求", "不要香菜", { diet: "不要香菜" }],
  ["餐饮禁忌,过敏史", "清真,花生", { diet: "清真；花生" }],
  ["是否清真", "是", { diet: "是否清真 是" }],
  ["是否用餐,备注", "是,主席台", {}],
  ["忌口,备注", "素食,芒果过敏", { diet: "素食；芒果过敏" }],
  ["特殊需求", "需要哺乳室", { accessNeeds: "需要哺乳室" }],
  ["补充", "坐轮椅", { accessNeeds: "坐轮椅", wheelchair: true }],
  ["部门/单位", "财务部", { unit: "财务部" }],
  ["单位/部门", "财务部", { unit: "财务部" }],
  ["Do you have any dietary requirements?", "No onions", { diet: "No onions" }],
  ["Diet / allergies,Any mobility issues?", "Kiwi,Stairs", { diet: "Kiwi", accessNeeds: "Stairs" }],
  ["Any allergies?,If yes which", "Yes,Kiwi", { diet: "Any allergies? Yes; Kiwi" }],
  ["Diet,Notes", "Halal; Nut allergy,Nut allergy", { diet: "Halal; Nut allergy" }],
  ["Anything else?", "Vegan", { diet: "Vegan" }],
  ["Dinner (vegan option available),Workshop,Accessibility workshop", "Yes,Vegan cooking,Yes", {}],
])("reads %s with %s", async (headings, cells, expected) => {
  pretendProfile({ ...LONDON, language: /^\w/.test(headings) ? "en" : "zh-CN" })
  const { open, writes } = await read(`Name,Email,${headings}\nAnn Lee,a@example.org,${cells}`)
  expect(open).toEqual([])
  expect(writes.people[0].values).toMatchObject({ diet: "", accessNeeds: "", ...expected })
})

test("an updated list changes a surname and a need, and does not miss a substitute", async () => {
  pretendProfile(LONDON)
  const list = (name: string, extra: string) => `Name,Email,Mobile,Extra\n${name},a@example.org,07700 900321,${extra}`
  const { writes } = await read(`${list("Ann Lee", "")}\nBo Chen,b@example.org,,`)
  const situation = {
    ...NOBODY,
    existing: writes.people.map(({ values }, at) => ({ ...values, id: `p${at}`, personId: `h${at}` })),
    imported: new Map(writes.people.map((write, at) => [`p${at}`, write.said])),
    substitutes: new Set(["p1"]),
  }
  const updated = await read(list("Ann Moss", "Vegan"), situation)
  expect(updated.writes.people[0].changes.map(({ to }) => to)).toEqual(["Ann Moss", "Vegan"])
  expect(updated.preview.notes.map(({ code }) => code)).not.toContain("people_missing")
  expect((await read(list("Tom Lee", ""), situation)).open).toHaveLength(1)
})
