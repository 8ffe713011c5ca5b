import { expect, it } from "vitest"
import { eventMenuOf, officeMenuOf, pageAt } from "@/components/shell/menu"
import { EVENT_MENU, OFFICE_MENU } from "@/components/shell/pages"
import type { Role } from "@/lib/kernel/actor"

const as = (role: Role) => ({ kind: "user", id: "user", name: "周海燕", role }) as const
const office = officeMenuOf(as("ADMINISTRATOR"))
const event = eventMenuOf(as("ADMINISTRATOR"), "e", null)

it("keeps each menu to twelve entries, with every page under an entry of its own menu", () => {
  expect(Math.max(OFFICE_MENU.length, EVENT_MENU.length)).toBeLessThanOrEqual(12)
  expect(new Set(office.map(({ entry }) => entry))).toEqual(new Set([...OFFICE_MENU, "settings"]))
  expect(new Set(event.map(({ entry }) => entry))).toEqual(new Set([...EVENT_MENU, "settings", "change"]))
})

it.each([
  ["/rooms/approvals", "rooms"],
  ["/rooms/settings/holidays", "officeSettings"],
  ["/events/new", "events"],
  ["/roomservice", undefined],
])("the office's address %s belongs to %s", (path, key) => expect(pageAt(office, path)?.key).toBe(key))

it.each([
  ["/events/e", "overview"],
  ["/events/e/history", undefined],
  ["/events/e/notices/settings", "notices"],
])("an event's address %s belongs to %s", (path, key) => expect(pageAt(event, path)?.key).toBe(key))

it.each([
  ["AUDITOR", ["audit", "myAccount"]],
  ["SECURITY_ADMINISTRATOR", ["signInRules", "myAccount"]],
  ["DOOR", ["today", "meetings", "events", "rooms", "venues", "myAccount"]],
] as const)("%s has only %j of the office", (role, keys) => {
  expect(officeMenuOf(as(role)).map(({ key }) => key)).toEqual(keys)
})

it.each([
  ["congress", true],
  ["committee", false],
] as const)("the menu of a %s has the delegations' bulletins: %s", (assembly, has) => {
  expect(eventMenuOf(as("ADMINISTRATOR"), "e", null, [], assembly).some(({ key }) => key === "bulletins")).toBe(has)
})
