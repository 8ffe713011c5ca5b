import { fingerprint } from "@/lib/kernel/fingerprint"
import { oncePer } from "@/lib/kernel/recent"
import { type CountedSitting, type Diners, type MealCounts, PORTIONS, type Portion } from "../schema"

/** The kitchen needs its numbers so many minutes before a sitting. */
export const ORDER_AHEAD = 180

export const portionOf = (diet = ""): Portion =>
  diet === "" ? "ordinary" : diet === "halal" || diet === "vegetarian" ? diet : "other"

export function countsOf({ ordinary, halal, vegetarian, other, packed, unlisted, unlistedPacked }: Diners): MealCounts {
  return {
    ordinary: ordinary.length + unlisted,
    halal: halal.length,
    vegetarian: vegetarian.length,
    other: other.length,
    packed: packed.length + unlistedPacked,
    unlisted,
    total: ordinary.length + halal.length + vegetarian.length + other.length + unlisted,
  }
}

export type Serving = { readonly portion: Portion; readonly packed: boolean }

/** What each of the diners gets. */
export const servingsOf = oncePer((diners: Diners): ReadonlyMap<string, Serving> => {
  const packed = new Set(diners.packed)
  const servings = new Map<string, Serving>()
  for (const portion of PORTIONS) {
    const inHall = { portion, packed: false }
    for (const id of diners[portion]) servings.set(id, packed.has(id) ? { portion, packed: true } : inHall)
  }
  return servings
})

export const sameServing = (a: Serving | undefined, b: Serving | undefined): boolean =>
  a?.portion === b?.portion && a?.packed === b?.packed

/** Those who get something else among the first diners than among the others, or eat only among one of them. */
export function differing(first: Diners, others: Diners): string[] {
  const before = servingsOf(first)
  const after = servingsOf(others)
  return [...new Set([...before.keys(), ...after.keys()])].filter((id) => !sameServing(before.get(id), after.get(id)))
}

/** An order in which these people get this serving or none, and those who come along with them too. */
export function withServings(
  order: Diners,
  servings: ReadonlyMap<string, Serving | undefined>,
  along: ReadonlyMap<string, number>,
): Diners {
  const before = servingsOf(order)
  const list = (kept: readonly string[], belongs: (serving: Serving) => boolean): string[] => [
    ...kept.filter((id) => !servings.has(id)),
    ...[...servings].filter(([, serving]) => serving && belongs(serving)).map(([id]) => id),
  ]
  const withAlong = (heads: number, counts: (serving?: Serving) => boolean): number =>
    [...servings].reduce(
      (sum, [id, serving]) =>
        Math.max(0, sum + (along.get(id) ?? 0) * (Number(counts(serving)) - Number(counts(before.get(id))))),
      heads,
    )
  const eating = (portion: Portion): string[] => list(order[portion], (serving) => serving.portion === portion)
  return {
    ordinary: eating("ordinary"),
    halal: eating("halal"),
    vegetarian: eating("vegetarian"),
    other: eating("other"),
    packed: list(order.packed, ({ packed }) => packed),
    unlisted: withAlong(order.unlisted, Boolean),
    unlistedPacked: withAlong(order.unlistedPacked, (serving) => serving?.packed === true),
  }
}

/** What the user confirms when they order. */
export const seenCounts = ({ planned }: CountedSitting): string => fingerprint(JSON.stringify(planned))

/** `changed`: the kitchen has other numbers than are right. */
export function orderState({ ordered, amended, planned }: CountedSitting): "open" | "ordered" | "changed" {
  if (!ordered) return "open"
  return amended || JSON.stringify(countsOf(ordered)) !== JSON.stringify(planned) ? "changed" : "ordered"
}

/** The sittings for which the kitchen has to be told something now. */
export const ordersDue = (sittings: readonly CountedSitting[], now: number): CountedSitting[] =>
  sittings.filter((sitting) => {
    const state = orderState(sitting)
    const isDue = state === "open" && sitting.planned.total > 0 && sitting.from - ORDER_AHEAD <= now
    return sitting.from > now && (state === "changed" || isDue)
  })

/** What was cooked for against what was eaten. Null until the number served is entered. */
export function differenceOf({ ordered, planned, served, priceFen }: CountedSitting) {
  const expected = ordered ? countsOf(ordered).total : planned.total
  return served === null ? null : { expected, served, heads: served - expected, fen: (served - expected) * priceFen }
}
