import { expect, test } from "vitest"
import { eventMenuOf } from "@/components/shell/menu"
import { SHORT_MENU } from "@/components/shell/pages"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { nextSettings } from "@/lib/core/events/rules/next-session"
import { eventSettings } from "@/lib/core/events/schema"
import { checkLines } from "@/lib/core/findings/rules/find"
import { OPTIONAL_AREAS } from "@/lib/core/office/schema/areas"
import { CONGRESS_CHECKS } from "@/lib/workflows/readiness/rules/congress-checks"
import { checksInUse } from "@/lib/workflows/readiness/rules/registry"

const entries = (off) => [
  ...new Set(eventMenuOf({ kind: "user", role: "ORGANISER" }, "e", null, off, "ordinary").map(({ entry }) => entry)),
]

test("the menu has eight entries and the settings, and more only with further areas", () => {
  expect(entries(OPTIONAL_AREAS).join(" ")).toBe(
    "overview schedule people seating notices tasks checkIn print settings",
  )
  expect(entries([]).sort()).toEqual([...SHORT_MENU, "settings"].sort())
})

test("an ordinary event lacks exactly the checks of a congress", () => {
  const codes = (assembly) => checkLines(checksInUse([], assembly)).map(({ code }) => code)
  const ordinary = codes("ordinary")
  expect(new Set(codes("congress").filter((code) => !ordinary.includes(code)))).toEqual(CONGRESS_CHECKS)
})

test("a second person checks stored events, sessions and the copy of a session, but no ordinary event", () => {
  const copied = (type) => nextSettings({ ...initialSettings(type), secondCheck: false }, "2028")
  const all = [
    eventSettings.parse({}),
    initialSettings("congress"),
    copied("congress"),
    initialSettings("ordinary"),
    copied("ordinary"),
  ]
  expect(all.map(({ secondCheck }) => secondCheck)).toEqual([true, true, true, false, false])
})
