import { expect, it } from "vitest"
import {
  areCardsInPlace,
  asAcceptedSteps,
  netCardMoves,
  withDeclinedSteps,
  withUndoneSteps,
} from "@/lib/session/tasks/rules/card-moves"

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

// "-" is no seat, and "AA" a card that is printed again.
const stepsIn = (text: string) =>
  text.split(" ").map(([from, to]) => ({ card: "card", from: from === "-" ? null : from, to: to === "-" ? null : to }))

it.each([
  ["AB BC", "", "AC"],
  ["AB BA", "", ""],
  ["-A A-", "", ""],
  ["AA A-", "", "A-"],
  ["AA AB BB", "", "AB BB"],
  ["AB BC", "CB", "AB"],
  ["AA", "AA", ""],
  ["AA AA", "AA", "AA"],
])("the changes %s, less the undo %j, leave %j", (steps, back, expected) => {
  const net = netCardMoves(withUndoneSteps(stepsIn(steps), back ? stepsIn(back) : []))
  expect(net.map(({ from, to }) => `${from ?? "-"}${to ?? "-"}`).join(" ")).toBe(expected)
})

it.each([
  ["AB", "BA", withUndoneSteps, "AB BA"],
  ["AB", "BC CD", withUndoneSteps, "AB BD"],
  ["AB", "BC CB", withUndoneSteps, "AB"],
  ["AA", "AA", withUndoneSteps, "AA AA"],
  ["AB", "BC", withDeclinedSteps, "AB BC"],
])("the accepted %s is not netted against %s", (accepted, later, join, expected) => {
  const net = netCardMoves(join(asAcceptedSteps(stepsIn(accepted)), stepsIn(later)))
  expect(net.map(({ from, to }) => `${from}${to}`).join(" ")).toBe(expected)
})
