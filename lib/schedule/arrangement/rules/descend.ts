import type { Arranged, Assignment, Problem } from "../schema"
import { compile } from "./compile"
import { judgeMove, judgeMoveSoft, type Move, make, noMove } from "./moves"
import { scoreOf } from "./score"
import { assignmentsOf, put, type State, stateOf } from "./state"

/** The maximum number of places evaluated. A large plan is returned unfinished after that. */
const MOST_LOOKS = 300_000

/** `packed`: hard and medium penalties. */
type Gain = { packed: number; soft: number }
const better = (gain: Gain, other: Gain): boolean =>
  gain.packed !== other.packed ? gain.packed < other.packed : gain.soft < other.soft - 1e-6

/** The best other place for one meeting while all others stay; null when there is none. */
function bestMove(s: State, m: number, looks: { left: number }): Move | null {
  const { c } = s
  let best: Move | null = null
  let gain: Gain = { packed: 0, soft: 0 }
  for (const room of c.roomsOf[m] as Int32Array)
    for (const start of c.starts[m * c.rooms + room] as Int32Array) {
      if (looks.left-- <= 0) return best
      const move = { ...noMove(), meeting: m, start, room }
      const packed = judgeMove(s, move)
      if (packed > gain.packed) continue
      const found = { packed, soft: judgeMoveSoft(s, move) }
      if (!better(found, gain)) continue
      gain = found
      best = move
    }
  return best
}

/**
 * Improves a plan until no single meeting has a better place. Evaluates every place of each meeting in turn until a
 * whole round changes nothing. Never returns a worse plan. Deterministic.
 */
export function descend(problem: Problem, assignments: readonly Assignment[]): Arranged {
  const c = compile(problem)
  const s = stateOf(c)
  for (const [m, at] of assignments.entries()) put(s, m, at.start, at.room)
  const looks = { left: MOST_LOOKS }
  for (let changed = true; changed && looks.left > 0; ) {
    changed = false
    for (const m of c.movable) {
      const move = bestMove(s, m, looks)
      if (!move) continue
      make(s, move)
      changed = true
    }
  }
  const found = assignmentsOf(s)
  return { score: scoreOf(problem, found), assignments: found }
}
