import { type AST, RegExpParser } from "@eslint-community/regexpp"

/** Matches from `at`, and asks `next` about each place where the match could end. */
type Step = (at: number, next: (at: number) => boolean) => boolean

const WORD = /\w/
const isSign = (node: AST.Node): boolean => /^(?:Expression)?Character/.test(node.type)

/**
 * Counts how many characters a backtracking engine looks at while it replaces every match of a pattern in a text. The count is the
 * same on every machine, which a time is not. It stops at `most`. A back-reference is taken for empty.
 */
export function stepCounter(pattern: string, flags: string): (text: string, most: number) => number {
  let text = ""
  let steps = 0
  let limit = 0

  function signOf(node: AST.Node, direction: number): (at: number) => boolean {
    const native = new RegExp(`^(?:${node.raw})$`, flags.replace(/[gym]/g, ""))
    const known = new Map<string, boolean>()
    return (at) => {
      const sign = text[direction > 0 ? at : at - 1]
      if (++steps > limit || sign === undefined) return false
      if (!known.has(sign)) known.set(sign, native.test(sign))
      return known.get(sign) === true
    }
  }

  function repeated({ element, min, max, greedy }: AST.Quantifier, direction: number): Step {
    if (isSign(element)) {
      const fits = signOf(element, direction)
      return (at, next) => {
        let count = 0
        const takes = (): boolean => count < max && fits(at + count * direction)
        for (; ; count++) {
          if (!greedy && count >= min && next(at + count * direction)) return true
          if (!takes()) break
        }
        for (; greedy && count >= min && steps <= limit; count--) if (next(at + count * direction)) return true
        return false
      }
    }
    const once = stepOf(element, direction)
    const from = (count: number, at: number, next: (at: number) => boolean): boolean => {
      const again = (): boolean =>
        count < max && once(at, (end) => (end !== at || count < min) && from(count + 1, end, next))
      if (steps > limit) return false
      if (count < min) return again()
      return greedy ? again() || next(at) : next(at) || again()
    }
    return (at, next) => from(0, at, next)
  }

  function anyOf(alternatives: readonly AST.Alternative[], direction: number): Step {
    const sequences = alternatives.map(({ elements }) =>
      (direction > 0 ? elements : [...elements].reverse())
        .map((element) => stepOf(element, direction))
        .reduceRight<Step>(
          (rest, first) => (at, next) => first(at, (end) => rest(end, next)),
          (at, next) => next(at),
        ),
    )
    return (at, next) => sequences.some((sequence) => sequence(at, next))
  }

  function holds(node: AST.Assertion): (at: number) => boolean {
    const isBreak = (sign: string | undefined): boolean => sign === undefined || (flags.includes("m") && sign === "\n")
    if (node.kind === "start") return (at) => isBreak(text[at - 1])
    if (node.kind === "end") return (at) => isBreak(text[at])
    if (node.kind === "word")
      return (at) => (WORD.test(text[at - 1] ?? "") !== WORD.test(text[at] ?? "")) !== node.negate
    const { alternatives, kind, negate } = node as AST.LookaroundAssertion
    const look = anyOf(alternatives, kind === "lookahead" ? 1 : -1)
    return (at) => look(at, () => true) !== negate
  }

  function stepOf(node: AST.Element, direction: number): Step {
    if (node.type === "Quantifier") return repeated(node, direction)
    if (node.type === "Group" || node.type === "CapturingGroup") return anyOf(node.alternatives, direction)
    if (node.type === "Backreference") return (at, next) => next(at)
    if (node.type === "Assertion") {
      const isTrue = holds(node)
      return (at, next) => ++steps <= limit && isTrue(at) && next(at)
    }
    const fits = signOf(node, direction)
    return (at, next) => fits(at) && next(at + direction)
  }

  const mode = { unicode: flags.includes("u"), unicodeSets: flags.includes("v") }
  const whole = anyOf(new RegExpParser().parsePattern(pattern, 0, pattern.length, mode).alternatives, 1)
  return (given, most) => {
    text = given
    steps = 0
    limit = most
    for (let at = 0; at <= text.length && steps <= limit; ) {
      let end = at
      const isMatch = whole(at, (to) => {
        end = to
        return true
      })
      if (!isMatch && flags.includes("y")) break
      at = Math.max(end, at + 1)
    }
    return steps
  }
}
