import { countedCharacters, sortNames, strokeSortKeys } from "@/lib/core/names/rules/order"
import { strokesOf, unknownCharacters } from "@/lib/core/names/rules/strokes"
import type { OrderOptions, OrderRule, StrokeOverrides, TieRule } from "@/lib/core/names/schema"
import type { Participant } from "../schema"

/** The settings of an event for the order of names: the rule, and the office's own choices. */
export type NameCustoms = {
  readonly strokeRule: OrderRule | "published"
  readonly strokeTie: TieRule
  readonly strokeOverrides?: StrokeOverrides
  /** Participation id → the spelling by which this person is sorted. */
  readonly sortAs?: Readonly<Record<string, string>>
}

type Named = Pick<Participant, "id" | "name">
export type Listed = Named & Pick<Participant, "groupId" | "groupPosition" | "listNumber">

const UNLISTED = Number.MAX_SAFE_INTEGER

/** Options for comparing names in an event. When lists keep their published order, the stroke order uses rule B. */
export const orderOptions = ({ strokeRule, strokeTie, strokeOverrides }: NameCustoms): OrderOptions => ({
  rule: strokeRule === "published" ? "name" : strokeRule,
  tie: strokeTie,
  overrides: strokeOverrides,
})

/** The spelling by which a person is sorted: the office's choice, or the name. */
export const spellingOf = (person: Named, { sortAs }: NameCustoms): string =>
  (sortAs && Object.hasOwn(sortAs, person.id) ? sortAs[person.id] : undefined) ?? person.name

/** By delegation (people without one last), then by list number (people without one last, as entered). */
function byList(a: Listed, b: Listed): number {
  return (
    Number(a.groupId === null) - Number(b.groupId === null) ||
    a.groupPosition - b.groupPosition ||
    (a.listNumber || UNLISTED) - (b.listNumber || UNLISTED) ||
    (a.id < b.id ? -1 : 1)
  )
}

/**
 * Sorts people by the event's chosen order: 姓氏笔画, 姓名笔画, or the published list. People with the
 * same name are sorted by delegation, then by list number. Returns a new list.
 */
export function nameOrder<T extends Listed>(people: readonly T[], customs: NameCustoms): T[] {
  const listed = [...people].sort(byList)
  if (customs.strokeRule === "published") return listed
  return sortNames(listed, { ...orderOptions(customs), nameOf: (person) => spellingOf(person, customs) })
}

/**
 * The order by strokes, even when lists keep their published order. For looking up names: a table column, the index at
 * the entrance.
 */
export const strokeOrder = <T extends Listed>(people: readonly T[], customs: NameCustoms): T[] =>
  nameOrder(people, { ...customs, strokeRule: orderOptions(customs).rule })

/** The rank of each person in the stroke order; equal names have equal ranks. Used to sort by name. */
export function strokePlaces(people: readonly Named[], customs: NameCustoms): number[] {
  const keys = strokeSortKeys(
    people.map((person) => spellingOf(person, customs)),
    orderOptions(customs),
  )
  const order = [...new Set(keys)].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0))
  const place = new Map(order.map((key, index) => [key, index]))
  return keys.map((key) => place.get(key) ?? 0)
}

/**
 * People without a list number when the published order is kept. They come last in their delegation and are reported.
 */
export const withoutListNumber = <T extends Listed>(people: readonly T[], customs: NameCustoms): T[] =>
  customs.strokeRule === "published" ? people.filter((person) => person.listNumber === 0) : []

/** The characters with unknown strokes in this person's spelling; "" when all are known. */
export const unknownOf = (person: Named, customs: NameCustoms): string =>
  unknownCharacters([spellingOf(person, customs)], customs.strokeOverrides).join("")

/** The first character used for sorting and its number of strokes, 0 when unknown: 王, 4. */
export function firstStrokes(person: Named, customs: NameCustoms): { first: string; strokes: number } {
  const first = countedCharacters(spellingOf(person, customs))[0] ?? ""
  return { first, strokes: strokesOf(first, customs.strokeOverrides)?.count ?? 0 }
}
