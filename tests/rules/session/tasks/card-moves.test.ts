import { expect, it } from "vitest"
import { areCardsInPlace } from "@/lib/session/tasks/rules/card-moves"

// "AB" is a task to move the card from seat A to seat B; "!" marks one that was carried out.
it.each([
  ["AB", "B", false],
  ["AB", "A", true],
  ["AB BA", "A", true],
  ["AB BC CA", "A", true],
  ["AB BC", "B", false],
  ["AB! BA", "A", false],
  ["AB BC! CA", "A", false],
  ["AB CA", "A", false],
  ["AA", "A", false],
])("after the tasks %s, the card is right for seat %s: %s", (tasks, seat, expected) => {
  const history = tasks
    .split(" ")
    .map((id) => ({ id, isUntouched: !id.endsWith("!"), moves: [{ card: "card", from: id[0], to: id[1] }] }))
  expect(areCardsInPlace(history.at(-1).moves, history, new Map([["card", seat]]))).toBe(expected)
})
