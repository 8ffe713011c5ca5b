import type { Diet, TablePerson, TableSettings, TableWish } from "../../schema/table"
import type { TableRule, TableWeight } from "../../schema/table-search"

const MUST: TableWeight = "hard"
const HOST = 40
const UNNAMED = 100
const LEAST = 15
/** More than a host gains among the others of a delegation. */
const PARTY = 100

/** The data about the guests that rules need, as numbers of the problem. */
export type Party = {
  guests: readonly TablePerson[]
  settings: TableSettings
  wishes: readonly TableWish[]
  knowsDiets: boolean
  guestAt: ReadonlyMap<string, number>
  tableAt: ReadonlyMap<string, number>
  dietTables: (diet: Diet) => readonly number[]
  /** Guests whose seat is fixed before the search. */
  settled: ReadonlySet<string>
  /** The number of the main table and the people seated there by name; null without a main table. */
  main: { table: number; people: ReadonlySet<string> } | null
  hosts: ReadonlySet<string>
  /** The current table of each guest, −1 = none. */
  tableNow: readonly number[]
}

/** The office's wishes as rules of the search. Ids are messages `tables.rules.<id>`, or the id of a requirement. */
export function tableRules(party: Party): TableRule[] {
  const { settings, guests, main } = party
  const tables = new Set(party.tableAt.values())
  const dietTables = [...party.dietTables("halal"), ...party.dietTables("vegetarian")]
  // Rules for ordinary tables do not apply to the main table and to tables for a diet.
  const ordinary = [...tables].filter((table) => table !== main?.table && !dietTables.includes(table))
  const unsettled = guests.flatMap((person, index) => (party.settled.has(person.id) ? [] : [index]))
  const rules = [...party.wishes.map((wish) => wishRule(wish, party)), ...dietRules(party, dietTables, unsettled)]
  // Until its list is set it stays empty, unless a requirement sends somebody there or the other tables are full.
  const mainWeight = main?.people.size ? MUST : UNNAMED
  if (main) rules.push({ id: "main", weight: mainWeight, kind: "never", guests: unsettled, tables: [main.table] })
  if (settings.hostEach !== "no")
    rules.push({
      id: "hostEach",
      weight: settings.hostEach === "must" ? MUST : HOST,
      kind: "least",
      min: 1,
      guests: numbersOf(party.hosts, party.guestAt),
      tables: ordinary,
    })
  const everybody = guests.map((_, index) => index)
  if (settings.least > 0)
    rules.push({ id: "least", weight: LEAST, kind: "least", min: settings.least, guests: everybody, tables: ordinary })
  const classes = delegationClasses(guests, (person) => main?.people.has(person.id) || person.diet === "halal")
  const delegations = { id: "delegations", weight: settings.delegationWeight, classes }
  if (settings.delegations === "whole") rules.push({ ...delegations, kind: "whole", tables: ordinary })
  if (settings.delegations === "mixed") rules.push({ ...delegations, kind: "mixed" })
  const parties = partyClasses(guests, main?.people)
  if (parties.some((party) => party >= 0)) rules.push({ id: "parties", weight: PARTY, kind: "whole", classes: parties })
  if (settings.stay > 0) rules.push({ id: "stay", weight: settings.stay, kind: "stay", tables: party.tableNow })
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

/** Numbers the delegations. People seated by another rule do not count. */
function delegationClasses(
  guests: readonly TablePerson[],
  elsewhere: (person: TablePerson) => boolean | undefined,
): number[] {
  const known = new Map<string, number>()
  return guests.map((person) => {
    if (person.groupId === null || elsewhere(person)) return -1
    const groupClass = known.get(person.groupId) ?? known.size
    known.set(person.groupId, groupClass)
    return groupClass
  })
}

/** Numbers the hosts with their guests. People who are named for the main table do not count. */
function partyClasses(guests: readonly TablePerson[], atMain?: ReadonlySet<string>): number[] {
  const hosts = new Map([...new Set(guests.flatMap(({ guestOfId }) => guestOfId ?? []))].map((id, at) => [id, at]))
  return guests.map(({ id, guestOfId }) => (atMain?.has(id) ? -1 : (hosts.get(guestOfId ?? id) ?? -1)))
}
