import { describe, expect, it } from "vitest"
import { searchKeyOf } from "@/lib/core/names/rules/search-key"
import { best } from "@/lib/workflows/search/rules/best"

const items = ["王小伟", "小王庄", "王小", "吴晓薇", "第一次全体会议"].map((name) => ({
  name,
  searchKey: searchKeyOf(name),
}))
const names = (query: string, most = 10): string[] => best(items, query, most).map(({ name }) => name)

describe("the best matches come first", () => {
  it.each([
    ["王小", ["王小", "王小伟"]],
    ["小王", ["小王庄"]],
    ["wxw", ["王小伟", "吴晓薇"]],
    ["wangxiao", ["王小伟", "王小"]],
    [" 全体 ", ["第一次全体会议"]],
    ["", []],
    ["李", []],
  ])("%j finds %j", (query, found) => expect(names(query)).toEqual(found))

  it("and no more than asked for", () => expect(names("王", 1)).toEqual(["王小伟"]))
})
