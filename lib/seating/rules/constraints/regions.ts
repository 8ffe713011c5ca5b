import type { Participant } from "@/lib/core/people/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { blockOf } from "./breaches"
import type { SeatRule } from "./seat-rules"

/** Delegations and categories that share the same seats. `allowed` by seat index, null = anywhere. */
export type Region = { units: ReadonlySet<string>; allowed: Uint8Array | null; zoned: boolean }

const PLACES: ReadonlySet<string> = new Set(["zone", "keepOut", "votingSeats"])

/**
 * Groups delegations and categories by the seats their requirements allow. A requirement applies to a group when it
 * covers all of its members; requirements for single members are handled later within the block. If the requirements of
 * a group leave no seat, only the hard ones apply, and if that does not help, none.
 */
export function unitRegions(people: readonly Participant[], rules: readonly SeatRule[]): Region[] {
  const units = groupedBy(people, blockOf)
  const placing = rules.filter(({ constraint }) => PLACES.has(constraint.kind))
  const regions = new Map<string, { units: Set<string>; allowed: Uint8Array | null; zoned: boolean }>()
  for (const [key, members] of units) {
    const own = placing.filter((rule) => members.every(({ id }) => rule.people.has(id)))
    const hard = own.filter(({ constraint }) => constraint.weight === "hard")
    const chosen = [own, hard, []].find((some) => some.length === 0 || common(some).includes(1)) ?? []
    const name = chosen.map((rule) => rules.indexOf(rule)).join()
    const region = regions.get(name)
    if (region) region.units.add(key)
    else {
      const zoned = chosen.some(({ constraint }) => constraint.kind === "zone")
      regions.set(name, { units: new Set([key]), allowed: chosen.length > 0 ? common(chosen) : null, zoned })
    }
  }
  return [...regions.values()]
}

/** The seats allowed by all of these rules. */
function common(rules: readonly SeatRule[]): Uint8Array {
  const [first, ...others] = rules.map(({ allowed }) => allowed)
  const all = Uint8Array.from(first ?? [])
  for (const allowed of others) for (const [seat, may] of allowed.entries()) if (may === 0) all[seat] = 0
  return all
}
