import type { Participant } from "@/lib/core/people/schema"
import { atRoundTable } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry, HallTable } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import type { TableSettings } from "../../schema/table"
import { partiesOf } from "../parties"

/** The key of "Top table", "Head table" and 主桌. */
export const TOP_TABLE = "top"
const TOP_WORDS = /^(?:top|head|main|high|主|主宾)$/u
const UNDECIDED = /^(?:tb[acd]|n\/?a|none|any|[-–—?]+|无|待定)$/u
const DIGITS = "一二三四五六七八九"

/** 十二 as 12. Other text is returned as it is. */
function inDigits(text: string): string {
  const [, tens, ten, units] = /^(?:([一二三四五六七八九])?(十))?([一二三四五六七八九])?$/u.exec(text) ?? []
  const value = (digit: string | undefined): number => (digit ? DIGITS.indexOf(digit) + 1 : 0)
  return ten || units ? String((ten ? 10 * (value(tens) || 1) : 0) + value(units)) : text
}

/** The same for all ways to write one table: "Table 4", "04", "No. 4" and 四号桌 are "4". "" names no table. */
export function tableKey(written: string): string {
  const text = written.normalize("NFKC").toLowerCase().replace(/\s+/g, " ").trim()
  if (UNDECIDED.test(text)) return ""
  const bare = text
    .replace(/^(?:the )?(?:(?:table|tbl\.?)(?![a-z]) ?|桌号? ?)?(?:(?:no\.?|number|#|t) ?(?=\d)|第 ?)?/u, "")
    .replace(/(?: table| ?号?桌| ?号)$/u, "")
  if (TOP_WORDS.test(bare)) return TOP_TABLE
  return inDigits(bare).replace(/^0+(?=\d)/, "") || text
}

/** The tables that have a number, as opposed to desks and the sides of a conference table. */
export function numberedTables({ seats, tables }: HallGeometry): HallTable[] {
  const ids = new Set(tables.length > 0 ? seats.filter(atRoundTable).map(({ table }) => table) : [])
  return tables.filter(({ id }) => ids.has(id))
}

/** The people for whom the list names one table. `written`: as the first of them has it. */
export type ListedTable = { readonly key: string; readonly written: string; readonly people: readonly Participant[] }

/** The tables that the list names for these people. Somebody without one follows their party. */
export function listedTables(people: readonly Participant[]): ListedTable[] {
  if (!people.some(({ tableName }) => tableName)) return []
  const named = partiesOf(people).flatMap((party) => {
    const own = party.map(({ tableName = "" }) => ({ written: tableName, key: tableKey(tableName) }))
    const shared = own.find(({ key }) => key !== "")
    return shared ? party.map((person, at) => ({ person, ...(own[at]?.key ? own[at] : shared) })) : []
  })
  return Array.from(
    groupedBy(named, ({ key }) => key),
    ([key, all]) => ({ key, written: all[0]?.written ?? key, people: all.map(({ person }) => person) }),
  )
}

/** The tables with this name, or else with this number. A sponsor may have several. */
export function tablesCalled(key: string, tables: readonly HallTable[]): HallTable[] {
  const ways = [
    ({ name }: HallTable): boolean => name !== undefined && tableKey(name) === key,
    ({ label }: HallTable): boolean => tableKey(label) === key,
    ({ main }: HallTable): boolean => main && key === TOP_TABLE,
  ]
  return ways.map((matches) => tables.filter(matches)).find(({ length }) => length > 0) ?? []
}

/** Organisations are compared without case and outer spaces. */
export const unitKey = (unit: string): string => unit.trim().toLowerCase()

/** By id of a reserved table, those of these people for whom it is reserved, with their parties. */
export function reservedTables(people: readonly Participant[], settings?: TableSettings): Map<string, Set<string>> {
  const owners = new Map<string, Set<string>>()
  const parties = settings?.reserved?.length ? partiesOf(people) : []
  for (const { tableId, for: owner } of settings?.reserved ?? []) {
    const belongs = ({ groupId, unit }: Participant): boolean =>
      "groupId" in owner ? groupId === owner.groupId : unitKey(unit) === unitKey(owner.unit)
    const ids = parties.filter((party) => party.some(belongs)).flatMap((party) => party.map(({ id }) => id))
    owners.set(tableId, new Set([...(owners.get(tableId) ?? []), ...ids]))
  }
  return owners
}
