import { createElement, type ReactNode } from "react"
import { afterAll, expect, test, vi } from "vitest"
import { RoomsPanel } from "@/app/(office)/visits/[eventId]/_components/rooms-panel"
import { htmlIn } from "@/tests/support/html"

vi.hoisted(() => vi.resetModules())
afterAll(() => {
  vi.resetModules()
})
vi.mock("@/app/(office)/visits/actions", () => ({ removeVisitRoomAction: null, saveVisitRoomAction: null }))
vi.mock("@/components/core/directory/picker", () => ({ Picker: () => null }))
vi.mock("@/components/ui/list/list", () => ({ List: () => null }))
vi.mock("@/components/ui/action-form", () => ({ FormDialog: ({ children }: { children: ReactNode }) => children }))

test("a new stay takes the hotel of the last one, but not its single bed", () => {
  const visitors = ["叶文清", "温雅琴"].map((name) => ({ id: name, name, unit: "", post: "" }))
  const stay = {
    participationId: "叶文清",
    hotel: { name: "云溪宾馆" },
    room: { number: "201", beds: 1, priceFen: 26_000 },
    arrivesOn: "2027-03-09",
    leavesOn: "2027-03-10",
  }
  const pageData = {
    event: { id: "visit", startsOn: "2027-03-09", endsOn: "2027-03-10" },
    visit: { kind: "reception", visitors, hosts: [], stays: [stay] },
    choices: { hotelNames: [] },
    mayEdit: true,
  }
  const inputs = htmlIn(createElement(RoomsPanel, { pageData })).match(/<input[^>]*>/g) ?? []
  const given = (name: string) => inputs.find((input) => input.includes(`name="${name}"`))?.match(/value="(.*?)"/)?.[1]
  expect([given("hotel"), given("beds")]).toEqual(["云溪宾馆", "2"])
})
