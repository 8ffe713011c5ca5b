import { type ComponentProps, createElement } from "react"
import { afterAll, expect, it, vi } from "vitest"
import { PlaceFields } from "@/app/(office)/events/[eventId]/change/_components/place-fields"
import { DeskDialogs } from "@/components/schedule/board/desk-dialogs"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { htmlIn } from "@/tests/support/html"

vi.hoisted(() => vi.resetModules())
afterAll(() => {
  vi.resetModules()
})
vi.mock("@/components/ui/dialog", () => ({
  Dialog: ({ children, footer }: Record<string, never>) => createElement("div", null, children, footer),
  ConfirmDialog: () => null,
}))
vi.mock("@/components/ui/use-action", () => ({ useAction: () => ({}) }))

function dialogOf(opened: object, closed: boolean): string {
  const meeting = { id: "m", eventId: "e", title: "主席团会议", scopes: [], agenda: [], roomId: null, closed }
  const scene = {
    editable: true,
    plan: { meetings: [meeting], rooms: [] },
    findings: [],
    kindLabels: {},
    places: {},
    words: { prepared: { roster: indexRoster([]), rooms: new Map(), meetings: new Map() } },
    fresh: new Set(),
    stampOf: () => "",
    roomName: () => "",
  }
  const props = { scene, opened, actions: {} } as unknown as ComponentProps<typeof DeskDialogs>
  return htmlIn(createElement(DeskDialogs, props))
}
const buttonsIn = (html: string): string[] => [...html.matchAll(/<button[^>]*>([^<]+)/g)].map(([, text = ""]) => text)

it.each([
  { what: "panel", meetingId: "m" },
  { what: "form", meetingId: "m" },
  { what: "find", meetingId: "m" },
  { what: "shelve", meetingId: "m" },
  { what: "move", placement: { meetingId: "m" } },
])("the schedule's dialog $what says that a meeting is closed, leads to its page, and offers only a copy", (opened) => {
  const html = dialogOf(opened, true)
  expect(html).toMatch(/已散会.*href="\/meetings\/m"/)
  expect(buttonsIn(html)).toEqual(["复制"])
})

it("a meeting that is not closed can be edited", () => {
  const html = dialogOf({ what: "panel", meetingId: "m" }, false)
  expect(html).not.toContain("已散会")
  expect(buttonsIn(html)).toContain("取消会议")
})

it("the desk begins with a meeting's present start, so that its room alone can be changed", () => {
  const meetings = ["09:00", "14:30"].map((from) => ({
    value: `at ${from}`,
    label: from,
    day: "2027-01-13",
    from,
    groups: [],
  }))
  const places = { meetings, days: [], lastDays: [], rooms: [], allRooms: [], halls: [] }
  const address = { meetingId: "at 14:30" }
  const html = htmlIn(createElement(PlaceFields, { what: "time", address, places, scopes: [], onShow: () => {} }))
  expect(html).toMatch(/<input[^>]*value="14:30"/)
  expect(html).not.toContain('disabled=""')
})
