import { describe, expect, it } from "vitest"
import { withoutPerson } from "@/lib/workflows/privacy/rules/without-person"

const who = {
  ids: new Set(["p1", "human"]),
  name: "张伟",
  pseudonym: "已删除人员 7",
  shared: false,
  longerNames: ["张伟民", "小张伟"],
  phones: ["13712345678"],
  emails: ["zw@example.cn"],
  homes: ["和平街12号", "文昌路8"],
  unitAndPost: " ",
}
const person = (id: string, name: string) => ({
  id,
  personId: `of ${id}`,
  name,
  sex: "MALE",
  unit: "县委",
  rank: 3,
  wheelchair: true,
  companions: 2,
  groupName: "城关镇代表团",
  listNumber: 4,
})

describe("a stored value without one person", () => {
  it("keeps ids and places of the person's own entry, and nothing else", () => {
    expect(withoutPerson({ people: [person("p1", "张伟"), person("p2", "李娜")] }, who)).toEqual({
      people: [
        {
          ...person("p1", "已删除人员 7"),
          sex: null,
          unit: "",
          rank: null,
          wheelchair: false,
          companions: 0,
        },
        person("p2", "李娜"),
      ],
    })
  })

  it.each([
    ["a text that names them", { chairText: "主持：张伟、李娜" }, { chairText: "主持：已删除人员 7、李娜" }],
    [
      "a list of what was printed",
      { seats: [["p1", "张伟", "1排2座"]] },
      { seats: [["p1", "已删除人员 7", "1排2座"]] },
    ],
    ["a longer name", ["张伟民、小张伟、张伟"], ["张伟民、小张伟、已删除人员 7"]],
    ["a phone however it is grouped", ["电话13712345678，+86 137-1234 5678"], ["电话***，***"]],
    ["a longer number", ["913712345678", "137123456789"], ["913712345678", "137123456789"]],
    ["a home, and not its neighbour", ["住和平街12号，文昌路8，文昌路80"], ["住***，***，文昌路80"]],
    ["a field for a phone", { contactPhone: "137 1234 5678" }, { contactPhone: "" }],
    ["an address, not a longer one", ["ZW@example.cn, a.zw@example.cn."], ["***, a.zw@example.cn."]],
    ["votes under their name", { candidates: { 张伟: 3, 李娜: 4 } }, { candidates: { "已删除人员 7": 3, 李娜: 4 } }],
    ["values that are no text", { a: [1, null, true, { b: "张伟" }] }, { a: [1, null, true, { b: "已删除人员 7" }] }],
  ])("%s", (_, value, without) => {
    expect(withoutPerson(value, who)).toEqual(without)
  })

  it("is the same value when the person is not in it", () => {
    const value = { people: [person("p2", "李娜")], seats: [["p2", "李娜", ""]] }
    expect(withoutPerson(value, who)).toBe(value)
  })

  it("leaves texts alone when others have the name, but not the person's own entries", () => {
    const value = {
      note: "张伟",
      cards: [{ id: "p1", name: "张伟" }],
      seats: [
        ["p1", "张伟", ""],
        ["p3", "张伟", ""],
      ],
    }
    expect(withoutPerson(value, { ...who, shared: true })).toEqual({
      note: "张伟",
      cards: [{ id: "p1", name: "已删除人员 7" }],
      seats: [
        ["p1", "已删除人员 7", ""],
        ["p3", "张伟", ""],
      ],
    })
  })
})
