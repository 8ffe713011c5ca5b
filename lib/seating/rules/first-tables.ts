import type { WantedTable } from "@/lib/core/venues/rules/floor-plan/first-layout"
import { MAX_CHAIRS, MAX_TABLES } from "@/lib/core/venues/schema/floor-plan"
import { attendingOf } from "./attending"
import { partiesOf } from "./parties"
import type { SeatingSituation } from "./situation"
import { type ListedTable, listedTables, TOP_TABLE } from "./tables/claims"

/** A table with the number of its chairs that others may take. */
type Planned = { table: WantedTable; spare: number }

/** One table for those who are listed for it, or several of one name if they exceed the largest table. A table with a name is theirs alone. */
function tablesFor({ key, written, people }: ListedTable, size: number): Planned[] {
  const number = /^\d{1,3}$/.test(key) ? key : undefined
  const count = number || people.length <= MAX_CHAIRS ? 1 : Math.ceil(people.length / size)
  const chairs = count > 1 ? size : Math.min(MAX_CHAIRS, Math.max(size, people.length))
  if (number) return [{ table: { chairs, label: number }, spare: Math.max(0, chairs - people.length) }]
  return Array.from({ length: count }, (_, at) => ({
    table: { chairs, name: written, ...(key === TOP_TABLE && at === 0 && { main: true }) },
    spare: 0,
  }))
}

/** Gives the tables without a number the free ones in order, and sorts all by number. */
function numbered(tables: readonly WantedTable[]): WantedTable[] {
  const used = new Set(tables.map(({ label }) => label))
  let last = 0
  const next = (): string => {
    do last++
    while (used.has(String(last)))
    return String(last)
  }
  return tables
    .map((table) => ({ ...table, label: table.label ?? next() }))
    .sort((a, b) => Number(a.label) - Number(b.label))
}

/**
 * The tables for "150 guests at tables of 10": those that the list names, each with enough chairs, and as many others as are needed to
 * seat every party whole. `guests` above the number of attendees count as people who come alone. With fewer, only chairs are counted.
 */
export function firstTables(
  { participants, attendIds }: Pick<SeatingSituation, "participants" | "attendIds">,
  { guests, size }: { readonly guests: number; readonly size: number },
): WantedTable[] {
  const attending = attendingOf(attendIds)
  const people = participants.filter(({ id }) => attending.has(id))
  const listed = listedTables(people).sort((a, b) => Number(b.key === TOP_TABLE) - Number(a.key === TOP_TABLE))
  const placed = new Set(listed.flatMap((table) => table.people))
  const planned = listed.flatMap((table) => tablesFor(table, size))
  const parties = guests < people.length ? [] : partiesOf(people.filter((person) => !placed.has(person)))
  const sizes = parties.map(({ length }) => Math.min(length, MAX_CHAIRS)).sort((a, b) => b - a)
  const alone = Math.max(0, guests - placed.size - sizes.reduce((sum, party) => sum + party, 0))
  const others: Planned[] = []
  for (const party of [...sizes, ...new Array<number>(alone).fill(1)]) {
    const hasRoom = ({ spare }: Planned): boolean => spare >= party
    const found = planned.find(hasRoom) ?? others.find(hasRoom)
    if (found) found.spare -= party
    else others.push({ table: { chairs: Math.max(size, party) }, spare: Math.max(0, size - party) })
    if (others.length > MAX_TABLES) break
  }
  const [first] = others
  const wantsTopTable =
    !planned.some(({ table }) => table.main) && people.some((person) => person.rank !== null && !placed.has(person))
  const tables = [...planned, ...others].map(({ table }) => table)
  return numbered(
    first && wantsTopTable
      ? [{ ...first.table, main: true }, ...tables.filter((table) => table !== first.table)]
      : tables,
  )
}
