import { expect, test } from "vitest"
import { happenedIn } from "@/lib/workflows/search/rules/happened"

test.each([
  ["王伟 请假", { name: "王伟", what: "leave" }],
  ["ww缺席", { name: "ww", what: "leave" }],
  ["王伟委托", { name: "王伟", what: "substitute" }],
  ["Wang Wei on leave", { name: "Wang Wei", what: "leave" }],
  ["请假", null],
  ["王伟", null],
])("%s", (query, found) => {
  expect(happenedIn(query)).toEqual(found)
})
