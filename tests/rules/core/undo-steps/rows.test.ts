import { expect, test } from "vitest"
import { needsOf } from "@/lib/core/undo-steps/rules/needs"
import { netChanges, touchedBy } from "@/lib/core/undo-steps/rules/rows"

const keyOf = () => ["id"]
const a = { id: "a", name: "甲", revision: 0 }
const renamed = { ...a, name: "乙" }
const moved = { ...a, id: "b" }
const changes = (pairs) => pairs.map(([was, becomes]) => ({ table: "T", was, becomes }))

test.each([
  [
    "added and changed",
    [
      [null, a],
      [a, renamed],
    ],
    [[null, renamed]],
  ],
  [
    "added and deleted",
    [
      [null, a],
      [a, null],
    ],
    [],
  ],
  [
    "changed and deleted",
    [
      [a, renamed],
      [renamed, null],
    ],
    [[a, null]],
  ],
  [
    "deleted and written again",
    [
      [a, null],
      [null, renamed],
    ],
    [[a, renamed]],
  ],
  [
    "changed and changed back",
    [
      [a, renamed],
      [renamed, a],
    ],
    [],
  ],
  [
    "given another key",
    [[a, moved]],
    [
      [a, null],
      [null, moved],
    ],
  ],
])("a row that is %s counts from its first state to its last", (_, made, net) => {
  expect(netChanges(changes(made), keyOf)).toEqual(changes(net))
})

test("an edit needs only its columns, and neither a counter nor a spared column is touched", () => {
  const needs = (pair, spared = {}) =>
    needsOf(touchedBy(changes([pair]), keyOf, { area: "meals", namedBy: [], spared }))
  expect([
    needs([a, renamed]),
    needs([null, a]),
    needs([a, { ...a, revision: 1 }]),
    needs([a, renamed], { T: ["name"] }),
  ]).toEqual([["T a.name"], ["T a"], [], []])
})
