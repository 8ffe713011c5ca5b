import { expect, it } from "vitest"
import { receiptPage } from "@/lib/core/notices/rules/receipt-page"
import { receiptQuery, receiptView } from "@/lib/core/notices/schema/receipt-view"

const people = Array.from({ length: 50 }, (_, at) => ({
  name: `代表${at}`,
  groupId: at < 30 ? "a" : null,
  standing: at === 0 ? ("asksLeave" as const) : at === 1 ? ("onLeave" as const) : ("unanswered" as const),
  reach: at < 10 ? ("mailed" as const) : ("none" as const),
}))
const page = (input: object) => receiptPage(people, receiptView.parse(input), (name) => name)

it("a page carries twenty people of those asked for, and the size of each list", () => {
  const first = page({})
  expect([first.rows.length, first.found, first.pages]).toEqual([20, 48, 3])
  expect(first.counts).toEqual({ openOnly: 48, unreachedOnly: 40, askedOnly: 1, awayOnly: 1, attendsOnly: 0, all: 50 })
  expect(page({ page: 99 })).toMatchObject({ page: 3, rows: { length: 8 } })
})

it.each([
  [{ list: "unreachedOnly" }, 40],
  [{ list: "all", group: "a" }, 30],
  [{ list: "all", group: "-" }, 20],
  [{ list: "all", search: "代表4" }, 11],
  [{ list: "nonsense", page: "x" }, 48],
])("%j finds %i", (input, found) => {
  expect(page(input).found).toBe(found)
})

it("the address has only what was chosen", () => {
  expect(receiptQuery(receiptView.parse({}))).toBe("")
  expect(receiptQuery(receiptView.parse({ list: "all", page: 2 }))).toBe("?list=all&page=2")
})
