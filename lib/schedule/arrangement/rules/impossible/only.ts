import type { Problem, RealRules } from "../../schema"

/** The problem reduced to some of its meetings, in the given order. Pins and orders between them are kept. */
export function withoutOthers(problem: Problem, kept: readonly number[]): Problem {
  const of = <T>(list: readonly T[]): T[] => kept.map((m) => list[m] as T)
  const at = new Map(kept.map((m, index) => [m, index]))
  const keptPairs = (pairs: RealRules["related"]): RealRules["related"] =>
    pairs.flatMap(([a, b]) => {
      const pair = [at.get(a), at.get(b)] as const
      return pair[0] === undefined || pair[1] === undefined ? [] : [[pair[0], pair[1]] as const]
    })
  const real = (rules: RealRules): RealRules => ({
    ...rules,
    allowedRooms: of(rules.allowedRooms),
    allowedStarts: of(rules.allowedStarts),
    pinned: of(rules.pinned),
    now: of(rules.now),
    roomGap: of(rules.roomGap),
    group: of(rules.group),
    order: rules.order.flatMap((pair) => {
      const before = at.get(pair.before)
      const after = at.get(pair.after)
      return before === undefined || after === undefined ? [] : [{ ...pair, before, after }]
    }),
    related: keptPairs(rules.related),
    rivals: rules.rivals && keptPairs(rules.rivals),
  })
  return { ...problem, meetings: of(problem.meetings), ...(problem.real ? { real: real(problem.real) } : {}) }
}
