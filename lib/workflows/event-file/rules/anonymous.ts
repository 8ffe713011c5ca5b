import { groupedBy } from "@/lib/kernel/grouped"
import { emptier, planRows, rowChanger } from "@/lib/kernel/tables/plan-rows"
import { inFileOrder, type NamedColumn, type Tables } from "@/lib/kernel/tables/table"
import { withinLimits } from "@/lib/kernel/tables/within-limits"
import type { FileTables } from "../schema/tables"
import { rowsIn } from "./read"

const numbered = (letter: string, at: number): string => letter + String(at + 1).padStart(4, "0")
const squeezed = (name: string): string => name.replace(/\s/g, "").toLowerCase()

/** Email addresses, and numbers of phones and identity cards, also when they are written in groups. */
const CONTACT = /(?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+|(?<!\d)(?:1\d\d|0\d{2,3})[ -]\d{3,4}[ -]?\d{4}(?!\d)|\d{7,}/g
const ID = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/

/** A name with any spaces in it, as in 王　芳. A name in Latin letters is not found inside of a word. */
function patternOf(name: string): string {
  const signs = [...squeezed(name)].map((sign) => sign.replace(/[\\^$.*+?()[\]{}|]/, "\\$&")).join("\\s*")
  return /[a-z]/i.test(name) ? `(?<![a-z])${signs}(?![a-z])` : signs
}

/** Puts numbers in the place of these people's names in a text. A name of one character says nothing. */
function withoutNames(people: readonly { name: string }[]): (text: string) => string {
  const aliases = new Map(people.map(({ name }, at) => [squeezed(name), numbered("P", at)]))
  const names = people.map(({ name }) => name).filter((name) => [...squeezed(name)].length > 1)
  const byFirstSign = groupedBy(
    names.sort((a, b) => b.length - a.length),
    (name) => squeezed(name).charAt(0),
  )
  const patterns = new Map(
    [...byFirstSign].map(([sign, group]) => [sign, new RegExp(group.map(patternOf).join("|"), "gi")]),
  )
  return (text) =>
    [...new Set(text.toLowerCase().split(""))]
      .flatMap((sign) => patterns.get(sign) ?? [])
      .reduce((rest, pattern) => rest.replace(pattern, (name) => aliases.get(squeezed(name)) ?? "…"), text)
}

/** Each contact gets a number of its own, so that texts which differed still differ. */
function withoutContacts(): (text: string) => string {
  const aliases = new Map<string, string>()
  return (text) =>
    text.replace(CONTACT, (contact) => {
      const alias = aliases.get(contact) ?? numbered("N", aliases.size)
      aliases.set(contact, alias)
      return alias
    })
}

/** A stored value with each text in it changed, also the keys. Ids stay. */
function withTexts(value: unknown, change: (text: string) => string): unknown {
  if (typeof value === "string") return ID.test(value) ? value : change(value)
  if (Array.isArray(value)) return value.map((item) => withTexts(item, change))
  if (typeof value !== "object" || value === null) return value
  const isField = (key: string): boolean => /^[a-z]\w*$/.test(key)
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [
      isField(key) ? key : withTexts(key, change),
      withTexts(inner, change),
    ]),
  )
}

/**
 * The plan without anybody in it: people are numbers, also where a text names them. Their details and all records are left out.
 * Names of people who are not on the list cannot be recognised in titles and notes.
 */
export function withoutPersonalData(declared: Tables, given: FileTables): FileTables {
  const plan = planRows(declared, given, (table) => table.onlyWithPersonalData === true)
  const noNames = withoutNames(given.Person)
  const noContacts = withoutContacts()
  const blind = (text: string): string => noNames(noContacts(text))
  const changeOf = (column: NamedColumn) => {
    const { holds, schema, limits = schema } = column
    if (holds === "code") return null
    if (holds !== "prose" && holds !== "label") return emptier(column)
    return (value: unknown): unknown => {
      const changed = withTexts(value, blind)
      return changed === value ? value : withinLimits(limits, changed)
    }
  }
  const tables = inFileOrder(declared).map(([name, table]) => {
    const rows = rowsIn(plan, name).map((row) => ({ ...row, ...table.anonymous?.(row) }))
    return [name, rows.length > 0 ? rows.map(rowChanger(table, changeOf)) : []]
  })
  const blinded: FileTables = { ...given, ...Object.fromEntries(tables) }
  const places = new Map(given.Person.map(({ id }, at) => [id, at]))
  return { ...blinded, Person: blinded.Person.map((row) => ({ ...row, name: numbered("P", places.get(row.id) ?? 0) })) }
}
