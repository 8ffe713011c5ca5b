import type { EventState } from "@/lib/core/contracts/change"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Material } from "../schema"
import type { Whereabouts } from "../schema/desk"
import { audienceOf } from "./audience"

export type PlacedReader = Whereabouts & { readonly id: string; readonly name: string }
/** One person's papers, by number. */
export type Bag = { readonly person: PlacedReader; readonly materials: readonly Material[] }

/** A bag for everybody who gets one of these papers in print, in the order of `people`. A secret paper goes into no bag. */
export function bagsOf(materials: readonly Material[], state: EventState, people: readonly PlacedReader[]): Bag[] {
  const printed = materials
    .filter(({ form, secrecy }) => form !== "screen" && secrecy !== "secret")
    .map((material) => ({ material, due: new Set(audienceOf(material, state).due) }))
  return people
    .map((person) => ({
      person,
      materials: printed.filter(({ due }) => due.has(person.id)).map(({ material }) => material),
    }))
    .filter((bag) => bag.materials.length > 0)
}

const contentsOf = ({ materials }: Bag): string => materials.map(({ number }) => number).join()

/** Bags with the same contents, the commonest first, each kind under a letter: A, B … Z, A2. */
export function kindsOf(bags: readonly Bag[]): { letter: string; bags: Bag[]; materials: readonly Material[] }[] {
  return [...groupedBy(bags, contentsOf).values()]
    .sort((a, b) => b.length - a.length)
    .map((alike, at) => ({
      letter: String.fromCharCode(65 + (at % 26)) + (at < 26 ? "" : Math.floor(at / 26) + 1),
      bags: alike,
      materials: alike[0]?.materials ?? [],
    }))
}

/** What is carried together: the bags of one row, or of one delegation for those without a seat. The order is kept. */
export const loadsOf = (bags: readonly Bag[]): Bag[][] => [
  ...groupedBy(bags, ({ person: { seat, group } }) =>
    JSON.stringify(seat ? [seat.section, seat.row, seat.at] : group),
  ).values(),
]
