import { describe, expect, test } from "vitest"
import { compile } from "@/lib/schedule/arrangement/rules/compile"
import { draw, judgeMove, judgeMoveSoft, make, noMove } from "@/lib/schedule/arrangement/rules/moves"
import { HARD, hardOf } from "@/lib/schedule/arrangement/rules/packed"
import { scoreOf } from "@/lib/schedule/arrangement/rules/score"
import { assignmentsOf, put, stateOf } from "@/lib/schedule/arrangement/rules/state"
import type { Problem } from "@/lib/schedule/arrangement/schema"
import { realProblem, smallProblem } from "@/tests/support/arrangement/random-problem"
import { randomOf } from "@/tests/support/random"

/** A state laid out anyhow, where meetings may be. */
function laidOut(problem: Problem, seed: number) {
  const c = compile(problem)
  const s = stateOf(c)
  const pick = randomOf(seed)
  for (let m = 0; m < c.meetings; m++) {
    const rooms = c.roomsOf[m] as Int32Array
    const room = rooms[pick(rooms.length)] as number
    const starts = c.starts[m * c.rooms + room] as Int32Array
    put(s, m, starts[pick(starts.length)] as number, room)
  }
  return { c, s }
}

const seeds = [...Array(40).keys()]

describe.each([
  ["the public model", smallProblem],
  ["real plans", realProblem],
] as const)("what a move is judged to change is what the score changes by: %s", (_, problemOf) => {
  test.each(seeds)("problem %i", (seed) => {
    const problem = problemOf(seed)
    const { s } = laidOut(problem, seed + 7)
    const dice = { state: seed }
    const move = noMove()
    let before = scoreOf(problem, assignmentsOf(s))
    let two = 0
    for (let n = 0; n < 200; n++) {
      if (!draw(s, dice, move)) continue
      const packed = judgeMove(s, move)
      const judged = [hardOf(packed), packed - HARD * hardOf(packed), judgeMoveSoft(s, move)]
      make(s, move)
      const after = scoreOf(problem, assignmentsOf(s))
      expect(judged.map((one) => Math.round(one * 1e6) / 1e6 + 0)).toEqual(
        [0, 1, 2].map((k) => (before[k] as number) - (after[k] as number)),
      )
      before = after
      if (move.other >= 0) two++
    }
    expect(two).toBeGreaterThan(0)
  })
})
