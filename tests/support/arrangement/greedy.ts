import { compile } from "@/lib/schedule/arrangement/rules/compile"
import { layOut } from "@/lib/schedule/arrangement/rules/greedy"
import { scoreOf } from "@/lib/schedule/arrangement/rules/score"
import { assignmentsOf, stateOf } from "@/lib/schedule/arrangement/rules/state"
import type { Arranged, Problem } from "@/lib/schedule/arrangement/schema"

/** Creates a plan without a search. Deterministic for a seed. Needs at least one room and one grain. */
export function greedy(problem: Problem, seed: number): Arranged {
  const s = stateOf(compile(problem))
  layOut(s, { state: seed })
  const assignments = assignmentsOf(s)
  return { score: scoreOf(problem, assignments), assignments }
}
