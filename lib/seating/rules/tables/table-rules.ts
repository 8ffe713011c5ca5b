import type { Diet, TablePerson, TableWish } from "../../schema/table"
import type { TableRule, TableWeight } from "../../schema/table-problem"

const MUST: TableWeight = "hard"

/** The data about the guests that rules need, as numbers of the problem. */
export type Party = {
  guests: readonly TablePerson[]
  wishes: readonly TableWish[]
  knowsDiets: boolean
  guestAt: ReadonlyMap<string, number>
  tableAt: ReadonlyMap<string, number>
  dietTables: (diet: Diet) => readonly number[]
  /** Guests whose seat is fixed before the search. */
  settled: ReadonlySet<string>
  /** The number of the main table and the people seated there by name; null without a main table. */
  main: { table: number; people: ReadonlySet<string> } | null
}

/** The office's requirements as rules about numbered guests and tables. Ids are messages `tables.rules.<id>`, or the id of a requirement. */
export function tableRules(party: Party): TableRule[] {
  const { guests, main } = party
  const dietTables = [...party.dietTables("halal"), ...party.dietTables("vegetarian")]
  const unsettled = guests.flatMap((person, index) => (party.settled.has(person.id) ? [] : [index]))
  const rules = [...party.wishes.map((wish) => wishRule(wish, party)), ...dietRules(party, dietTables, unsettled)]
  if (main?.people.size)
    rules.push({ id: "main", weight: MUST, kind: "never", guests: unsettled, tables: [main.table] })
  return rules
}

/** Converts ids to numbers, without duplicates and unknown ones. */
export const numbersOf = (ids: Iterable<string>, of: ReadonlyMap<string, number>): number[] =>
  [...new Set(ids)].flatMap((id) => of.get(id) ?? [])

function wishRule({ id, weight, kind, people, tables }: TableWish, { guestAt, tableAt }: Party): TableRule {
  const guests = numbersOf(people, guestAt)
  if (kind === "together" || kind === "apart") return { id, weight, kind, guests }
  return { id, weight, kind, guests, tables: numbersOf(tables, tableAt) }
}

function dietRules(
  { guests, main, dietTables, knowsDiets }: Party,
  all: readonly number[],
  unsettled: readonly number[],
): TableRule[] {
  if (all.length === 0) return []
  if (!knowsDiets) return [{ id: "dietTables", weight: MUST, kind: "never", guests: unsettled, tables: all }]
  // People named for the main table stay there whatever their diet. The kitchen is informed.
  const eating = (diet: Diet): number[] =>
    guests.flatMap((person, index) => (person.diet === diet && !main?.people.has(person.id) ? [index] : []))
  const others = guests.flatMap((person, index) => (person.diet === "halal" ? [] : [index]))
  const halal = dietTables("halal")
  const vegetarian = dietTables("vegetarian")
  const rules: TableRule[] = []
  if (halal.length > 0) {
    rules.push({ id: "halal", weight: MUST, kind: "only", guests: eating("halal"), tables: halal })
    rules.push({ id: "halalOnly", weight: MUST, kind: "never", guests: others, tables: halal })
  }
  if (vegetarian.length > 0)
    rules.push({
      id: "vegetarian",
      weight: MUST,
      kind: "only",
      guests: eating("vegetarian"),
      tables: vegetarian,
    })
  return rules
}
