import { expect, test } from "vitest"
import { unsignedOf } from "@/lib/day/attendance/rules/tally"

test("those on leave come after all delegations among the people to enter from paper", () => {
  const line = (id: string, group: string, away = false, arrived = false) => ({
    person: { id, group, away },
    moves: { arrived },
  })
  const lines = [line("c", "东山"), line("away", "城关", true), line("a", "城关"), line("came", "城关", false, true)]
  expect(unsignedOf({ groups: ["城关", "东山"] }, lines).map(({ person }) => person.id)).toEqual(["a", "c", "away"])
})
