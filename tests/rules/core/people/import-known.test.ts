import { expect, it } from "vitest"
import type { OfficePerson } from "@/lib/core/people/rules/import/known"
import { NOBODY, planOf } from "./sample"

const [PHONE, OTHER_PHONE] = ["13800000001", "13800000002"]
const wang = (id: string, more: Partial<OfficePerson> = {}): OfficePerson => {
  return {
    id,
    name: "王伟",
    phone: "",
    unit: "",
    post: "",
    ethnicity: "",
    email: "",
    sex: null,
    member: false,
    ...more,
  }
}

/** For each row: the id of the person it is taken for, "new" or "asks". A row is unit, phone and sex. */
function takenFor(rows: string[][], officePeople: OfficePerson[], answer = ""): string[] {
  const cells = rows.map(([unit = "", phone = "", sex = ""]) => ["王伟", unit, phone, sex])
  const tables = [{ sheet: "名单", rows: [["姓名", "单位", "手机", "性别"], ...cells] }]
  const situation = { ...NOBODY, officePeople }
  const { open, assumed } = planOf(tables, situation)
  const plan = planOf(tables, situation, Object.fromEntries([...open, ...assumed].map(({ key }) => [key, answer])))
  const created = [...plan.create]
  return plan.rows.map(({ status }) => (status === "waiting" ? "asks" : (created.shift().personId ?? "new")))
}

it.each<[string, string[][], OfficePerson[], string[]]>([
  ["a bare name, one namesake", [[]], [wang("a", { phone: PHONE, unit: "县医院" })], ["a"]],
  ["a bare name, two namesakes", [[]], [wang("a"), wang("b")], ["asks"]],
  ["two namesakes, of whom one is a member", [[]], [wang("a"), wang("b", { member: true })], ["b"]],
  ["the unit tells them apart", [["财政局"]], [wang("a", { unit: "县医院" }), wang("b", { unit: "财政局" })], ["b"]],
  ["the phone tells them apart", [["", PHONE]], [wang("a"), wang("b", { phone: PHONE })], ["b"]],
  ["another unit", [["财政局"]], [wang("a", { unit: "县医院" })], ["asks"]],
  ["another phone", [["", PHONE]], [wang("a", { phone: OTHER_PHONE })], ["new"]],
  [
    "another phone in the same unit",
    [["财政局", PHONE]],
    [wang("a", { unit: "财政局", phone: OTHER_PHONE })],
    ["asks"],
  ],
  ["another sex", [["", "", "女"]], [wang("a", { sex: "MALE" })], ["new"]],
  ["two rows that both fit one record", [["县医院"], ["财政局"]], [wang("a")], ["asks", "asks"]],
  [
    "a record that another row has for certain",
    [["县医院"], ["财政局", PHONE]],
    [wang("a", { phone: PHONE })],
    ["new", "a"],
  ],
])("%s", (_, rows, people, expected) => {
  expect(takenFor(rows, people)).toEqual(expected)
})

it("the user's answer counts, but only for a person whom the row was offered", () => {
  const two = [wang("a"), wang("b")]
  expect(takenFor([[]], two, "b")).toEqual(["b"])
  expect(takenFor([[]], [wang("a")], "otherPerson")).toEqual(["new"])
  expect(takenFor([[]], two, "stranger")).toEqual(["asks"])
})

it("many people who are taken by their names share one sentence, until each is wanted", () => {
  const names = [..."甲乙丙丁戊己庚辛壬癸子"].map((sign) => `王${sign}${sign}`)
  const situation = { ...NOBODY, officePeople: names.map((name) => wang(name, { name })) }
  const tables = [{ sheet: "名单", rows: [["姓名"], ...names.map((name) => [name])] }]
  const { assumed, create } = planOf(tables, situation)
  expect([assumed, create.map(({ personId }) => personId)]).toMatchObject([[{ code: "known_names", count: 11 }], names])
  expect(planOf(tables, situation, { known_names: "singly" }).assumed).toHaveLength(11)
})
