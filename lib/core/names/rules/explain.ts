import type { OrderExplanation, OrderOptions, OrderStep } from "../schema"
import { isHan } from "./han"
import { compareNames, countedCharacters, isSingleName } from "./order"
import { strokesOf } from "./strokes"

/** Why one character comes before another one. `first` is the character that comes first. */
function explainCharacters(position: number, first: string, second: string, options: OrderOptions): OrderStep {
  const at = { position, first, second }
  if (!isHan(second)) return { code: isHan(first) ? "letters_last" : "alphabet", ...at }
  const a = strokesOf(first, options.overrides)
  const b = strokesOf(second, options.overrides)
  if (!a || !b) return { code: a ? "unknown_last" : "unknown_both", ...at }
  if (a.count !== b.count) return { code: "fewer_strokes", ...at, firstCount: a.count, secondCount: b.count }
  for (let i = 0; i < a.count; i++) {
    const firstType = a.strokes.charAt(i)
    const secondType = b.strokes.charAt(i)
    if (firstType !== secondType) {
      return { code: "stroke_type", ...at, count: a.count, stroke: i + 1, firstType, secondType }
    }
  }
  const firstStructure = a.structure ?? "whole"
  const secondStructure = b.structure ?? "whole"
  if ((options.tie ?? "structure") === "structure" && firstStructure !== secondStructure) {
    return { code: "structure", ...at, firstStructure, secondStructure }
  }
  return { code: "table", ...at }
}

/**
 * Explains step by step why `a` comes before or after `b`: the common characters, then the deciding
 * step. Always agrees with `compareNames`.
 */
export function explainOrder(a: string, b: string, options: OrderOptions): OrderExplanation {
  const order = compareNames(a, b, options)
  if (order === 0) return { order, steps: [{ code: "identical", name: a }] }
  const [firstName, secondName] = order < 0 ? [a, b] : [b, a]
  const first = countedCharacters(firstName)
  const second = countedCharacters(secondName)
  const steps: OrderStep[] = []
  for (let i = 0; i < first.length; i++) {
    const surname = first[0] ?? ""
    if (i === 1 && options.rule === "surname" && isSingleName(first) && !isSingleName(second)) {
      return { order, steps: [...steps, { code: "single_name_first", first: firstName, second: secondName, surname }] }
    }
    const x = first[i] ?? ""
    const y = second[i] ?? ""
    if (x !== y) return { order, steps: [...steps, explainCharacters(i + 1, x, y, options)] }
    steps.push({ code: "same_character", position: i + 1, char: x })
  }
  return { order, steps: [...steps, { code: "shorter_first", first: firstName, second: secondName }] }
}
