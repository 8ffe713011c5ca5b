import { expect, test } from "vitest"
import { lobbyPage, meetingOnCards } from "@/lib/integration/screens/rules"

test("a lobby's pages hold every line once, with what is over last", () => {
  const lines = Array.from({ length: 9 }, (_, id) => ({
    id,
    from: id,
    to: id + 1,
    state: id < 2 ? "closed" : "notBegun",
  }))
  const idsOn = (page: number) => lobbyPage(lines, page, 2).lines.map(({ id }) => id)
  expect([idsOn(1), idsOn(2)]).toEqual([
    [2, 3, 4, 5, 6, 7, 8],
    [0, 1],
  ])
  expect([0, 3, 1.5, Number.NaN].map(idsOn)).toEqual(Array(4).fill(idsOn(1)))
})

test.each([
  ["the next", 50, "notBegun", true, "notBegun", "first"],
  ["the next with seats", 50, "notBegun", false, "notBegun", "second"],
  ["the one that is on, also without seats", 150, "inSession", false, "notBegun", "first"],
  ["the one that runs over", 250, "inSession", true, "notBegun", "first"],
  ["the next, after an early close", 150, "closed", true, "notBegun", "second"],
  ["the next, when its doors open", 290, "inSession", true, "doorsOpen", "second"],
  ["none, after the last", 500, "closed", true, "closed", undefined],
])("name cards show %s", (_, now, phase, isSeated, secondPhase, id) => {
  const second = { id: "second", from: 300, to: 400, phase: secondPhase, isSeated: true }
  expect(meetingOnCards([second, { id: "first", from: 100, to: 200, phase, isSeated }], now)?.id).toBe(id)
})
