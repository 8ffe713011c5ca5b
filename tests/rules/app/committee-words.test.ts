import { createElement, type ReactElement } from "react"
import { afterAll, expect, it, vi } from "vitest"
import { JoinsFields } from "@/app/(office)/events/[eventId]/change/_components/joins-fields"
import { AssemblyProvider } from "@/components/core/events/assembly"
import { ReceiptFilter } from "@/components/core/notices/receipt-filter"
import { FilterBar } from "@/components/core/people-table/filter-bar"
import { ArrangeFields } from "@/components/seating/seat-editor/arrange-fields"
import { FoldedNames } from "@/components/ui/folded-names"
import type { Assembly } from "@/lib/core/events/rules/assembly"
import { receiptView } from "@/lib/core/notices/schema/receipt-view"
import { WHOLE_LIST } from "@/lib/core/people/schema/roster-view"
import { seatingSettings } from "@/lib/seating/schema"
import { htmlIn } from "@/tests/support/html"

vi.hoisted(() => vi.resetModules())
afterAll(() => {
  vi.resetModules()
})
vi.mock("next/navigation", async (original) => ({ ...(await original()), useParams: () => ({ eventId: "e" }) }))

const htmlOf = (element: ReactElement, assembly: Assembly): string =>
  htmlIn(createElement(AssemblyProvider, { assembly }, element))

const groups = ["甲", "乙"].map((name) => ({ id: name, name }))
const counts = { openOnly: 0, unreachedOnly: 0, askedOnly: 0, awayOnly: 0, attendsOnly: 0, all: 0 }
const settings = seatingSettings.parse({ rostrum: "leaders" })

it.each([
  ["filter of people", createElement(FilterBar, { view: WHOLE_LIST, address: {}, groups, found: 0, inUse: [] })],
  ["filter of receipts", createElement(ReceiptFilter, { view: receiptView.parse({}), counts, groups })],
  [
    "form of a late arrival",
    createElement(JoinsFields, { address: {}, categories: [], groups: [], tableNames: [], footer: () => null }),
  ],
  ["form of a seating plan", createElement(ArrangeFields, { value: settings })],
])("the %s speaks of delegations or a presidium only in a congress", (_, element) => {
  expect(htmlOf(element, "congress")).toMatch(/团/)
  expect(htmlOf(element, "committee")).not.toMatch(/团|代表|执行主席/)
})

it("a committee's seating plan keeps the way of seating the rostrum that it has", () => {
  const element = createElement(ArrangeFields, { value: { ...settings, rostrum: "presidium" } })
  expect(htmlOf(element, "committee")).toContain('<option value="presidium" selected="">')
})

it.each([
  ["甲乙丙丁戊", "名单：甲、乙、丙、丁、戊", undefined],
  ["甲乙丙丁戊己庚", "名单：甲、乙、丙、丁、戊等 7 人", "全部名单甲、乙、丙、丁、戊、己、庚"],
])("of the names %s, a page shows “%s” and folds the whole list away", (names, shown, folded) => {
  const element = createElement(FoldedNames, { names: [...names], sentence: (some: string) => `名单：${some}` })
  const [open, closed] = htmlOf(element, "committee").split("<details>")
  expect([open, closed].map((html) => html?.replace(/<[^>]*>/g, ""))).toEqual([shown, folded])
})
