import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { UnitChoice } from "../schema/inputs"
import type { ItemUnit } from "../schema/item"

/** The units of a form with their parts; none for an empty form. Refusals: handling_needs_unit, handling_needs_others. */
export function unitsOfChoice({ mode, unit, others }: UnitChoice): Outcome<ItemUnit[]> {
  const further = mode === "alone" ? [] : others.filter(Boolean)
  if (unit === "") return further.length > 0 ? refuse({ code: "handling_needs_unit", input: "unit" }) : accept([])
  if (mode !== "alone" && further.length === 0) return refuse({ code: "handling_needs_others", input: "others" })
  const part = mode === "lead" ? "assisting" : "separately"
  return accept([{ name: unit, part: mode }, ...further.map((name): ItemUnit => ({ name, part }))])
}

/** The form that gives these units. */
export function choiceOfUnits([first, ...others]: readonly ItemUnit[]): UnitChoice {
  const mode = !first || first.part === "assisting" ? "alone" : first.part
  return { mode, unit: first?.name ?? "", others: others.map(({ name }) => name) }
}

type Precedent = { readonly score: number; readonly units: readonly ItemUnit[] }

/** An item that scores less shares little more than one word, such as 整治, which says nothing of who is competent. */
const LEAST_PRECEDENT_SCORE = 0.15

/**
 * The unit that had most of the similar items, with the closest of them; null when no close one had a unit. Scores are squared, so that
 * one close item outweighs several distant ones.
 */
export function proposedUnit<P extends Precedent>(similar: readonly P[]): { unit: string; because: P } | null {
  const votes = new Map<string, { weight: number; because: P }>()
  const close = similar.filter(({ score }) => score >= LEAST_PRECEDENT_SCORE)
  for (const item of close.toSorted((a, b) => b.score - a.score))
    for (const { name } of item.units.filter(({ part }) => part !== "assisting")) {
      const { weight = 0, because = item } = votes.get(name) ?? {}
      votes.set(name, { weight: weight + item.score ** 2, because })
    }
  const [best] = [...votes].sort(([, a], [, b]) => b.weight - a.weight)
  return best ? { unit: best[0], because: best[1].because } : null
}
