import { groupedBy } from "@/lib/kernel/grouped"
import { type ItemText, TEXT_PARTS } from "../schema/item"
import { piecesOf } from "./terms"

/** A pair of characters is scattered when so many titles have it, and no unit got more than this part of them. */
const SCATTERED = { titles: 6, part: 1 / 4 } as const

type Handed = { readonly text: ItemText; readonly units: readonly string[] }

/** The pairs in the titles that go with all units alike, as the name of a township does. */
export function scatteredPairs(past: readonly Handed[]): Set<string> {
  const holders = groupedBy(
    past.flatMap(({ text, units }) => [...new Set(piecesOf(text.title))].map((pair) => ({ pair, units }))),
    ({ pair }) => pair,
  )
  const isScattered = (items: readonly Pick<Handed, "units">[]): boolean =>
    items.length >= SCATTERED.titles &&
    items
      .flatMap(({ units }) => units)
      .every((unit) => items.filter(({ units }) => units.includes(unit)).length <= SCATTERED.part * items.length)
  return new Set([...holders].filter(([, items]) => isScattered(items)).map(([pair]) => pair))
}

/** A text with a space for each character of these pairs. */
export function without(pairs: ReadonlySet<string>, text: ItemText): ItemText {
  const blanked = (part: string): string =>
    [...part]
      .map((own, at, all) => (pairs.has(`${all[at - 1]}${own}`) || pairs.has(`${own}${all[at + 1]}`) ? " " : own))
      .join("")
  return pairs.size === 0
    ? text
    : { ...text, ...Object.fromEntries(["title" as const, ...TEXT_PARTS].map((part) => [part, blanked(text[part])])) }
}
