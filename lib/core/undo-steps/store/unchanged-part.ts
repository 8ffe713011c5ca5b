import { groupedBy } from "@/lib/kernel/grouped"
import { type Catalogue, catalogueOf, type ForeignKey, quotedNames } from "@/lib/platform/catalogue"
import type { Tx } from "@/lib/platform/db"
import { changedColumns, rowOf } from "../rules/rows"
import type { KeptRow } from "../schema/removed"
import type { RowChange, StepRules } from "../schema/rows"
import { changedSince } from "./reverse-rows"

/** `changes`: what can be taken back. `left`: the titles of the records that stay, because somebody has changed or used them since. */
export type UnchangedPart = { readonly changes: readonly RowChange[]; readonly left: readonly string[] }

const valuesOf = (row: KeptRow, columns: readonly string[]): string =>
  JSON.stringify(columns.map((column) => row[column]))

/** The added rows that a row refers to which is not itself one of the changes. */
async function usedSince(
  tx: Tx,
  { tables, foreignKeys }: Catalogue,
  byTable: ReadonlyMap<string, RowChange[]>,
): Promise<RowChange[]> {
  const used: RowChange[] = []
  for (const { table, columns, target, targetColumns } of foreignKeys) {
    const added = (byTable.get(target) ?? []).filter(({ was }) => was === null)
    const key = tables.get(table)?.key
    if (added.length === 0 || !key) continue
    const only = (some: readonly RowChange[], names: readonly string[]): string =>
      JSON.stringify(some.map((change) => Object.fromEntries(names.map((name) => [name, rowOf(change)[name]]))))
    const found = await tx.$queryRawUnsafe<{ place: bigint }[]>(
      `SELECT DISTINCT added.ordinality AS place
      FROM jsonb_populate_recordset(NULL::"${target}", $1::jsonb) WITH ORDINALITY added
      JOIN "${table}" other ON (${quotedNames(columns, "other")}) = (${quotedNames(targetColumns, "added")})
      WHERE (${quotedNames(key, "other")}) NOT IN (SELECT ${quotedNames(key, "own")} FROM jsonb_populate_recordset(NULL::"${table}", $2::jsonb) own)`,
      only(added, targetColumns),
      only(byTable.get(table) ?? [], key),
    )
    for (const { place } of found) used.push(added[Number(place) - 1] as RowChange)
  }
  return used
}

type Link = { readonly from: RowChange; readonly to: RowChange; readonly isPart: boolean; readonly owns: boolean }

/** Which of the changed rows refer to each other. A row that is deleted with another is a part of it. */
function linksOf(
  foreignKeys: readonly ForeignKey[],
  byTable: ReadonlyMap<string, RowChange[]>,
  { records = [], owning = [] }: StepRules,
): Link[] {
  return foreignKeys.flatMap(({ table, columns, target, targetColumns, onDelete }) => {
    const sources = byTable.get(table) ?? []
    const targets = new Map(
      (sources.length > 0 ? (byTable.get(target) ?? []) : []).map((change) => [
        valuesOf(rowOf(change), targetColumns),
        change,
      ]),
    )
    const owns = owning.includes(`${table}.${columns.join()}`)
    return sources.flatMap((from) => {
      const to = targets.get(valuesOf(rowOf(from), columns))
      return to ? [{ from, to, owns, isPart: owns || (onDelete === "cascade" && !records.includes(table)) }] : []
    })
  })
}

function reached(first: readonly RowChange[], next: (change: RowChange) => readonly RowChange[]): Set<RowChange> {
  const all = new Set(first)
  for (const change of all) for (const other of next(change)) all.add(other)
  return all
}

/** The records among these that have not been deleted since. */
async function stillThere(tx: Tx, records: readonly RowChange[]): Promise<RowChange[]> {
  const there: RowChange[] = []
  for (const [table, some] of groupedBy(records, (change) => change.table)) {
    const ids = some.map((change) => String(rowOf(change).id))
    const rows = await tx.$queryRawUnsafe<{ id: string }[]>(`SELECT id FROM "${table}" WHERE id = ANY($1::text[])`, ids)
    const found = new Set<unknown>(rows.map(({ id }) => id))
    for (const change of some) if (found.has(rowOf(change).id)) there.push(change)
  }
  return there
}

const titleOf = (change: RowChange): string =>
  String(rowOf(change).title ?? rowOf(change).name ?? rowOf(change).number ?? "")

/** The names of the people whose records these are, such as a bed or a place on a list. */
async function personsOf(tx: Tx, records: readonly RowChange[]): Promise<string[]> {
  const ids = (column: string): string[] =>
    records.flatMap((change) => [rowOf(change)[column]].filter((id) => typeof id === "string"))
  const persons = await tx.$queryRaw<{ name: string }[]>`
    SELECT name FROM "Person" WHERE id = ANY(${ids("personId")}::text[])
      OR id IN (SELECT "personId" FROM "Participation" WHERE id = ANY(${ids("participationId")}::text[])) ORDER BY id`
  return persons.map(({ name }) => name)
}

/** Of a step of many records, those that nobody has changed since. A record stays whole with its parts, and so does what it refers to. */
export async function unchangedPart(tx: Tx, all: readonly RowChange[], rules: StepRules): Promise<UnchangedPart> {
  const catalogue = await catalogueOf(tx)
  const byTable = groupedBy(
    all.filter((change) => changedColumns(change, rules).length > 0),
    ({ table }) => table,
  )
  const changed = await changedSince(tx, catalogue, all, rules)
  const touched = [...all.filter((change) => changed.has(rowOf(change))), ...(await usedSince(tx, catalogue, byTable))]
  if (touched.length === 0) return { changes: all, left: [] }
  const links = linksOf(catalogue.foreignKeys, byTable, rules)
  const outward = groupedBy(links, ({ from }) => from)
  const inward = groupedBy(links, ({ to }) => to)
  const wholeOf = (change: RowChange): RowChange[] => [
    ...(outward.get(change) ?? []).flatMap(({ to, isPart }) => (isPart ? [to] : [])),
    ...(inward.get(change) ?? []).flatMap(({ from, isPart }) => (isPart ? [from] : [])),
  ]
  const records = reached(touched, wholeOf)
  const staying = reached([...records], (change) =>
    (outward.get(change) ?? []).flatMap(({ to }) => (to.was === null ? [to] : [])),
  )
  const servesAnother = (change: RowChange): boolean =>
    (inward.get(change) ?? []).some(({ from, isPart, owns }) => (owns || !isPart) && records.has(from))
  const isPartOfNamed = (change: RowChange): boolean =>
    (outward.get(change) ?? []).some(({ to, isPart, owns }) => isPart && !owns && titleOf(to) !== "")
  const named = [...records].filter(
    (change) => titleOf(change) !== "" && "id" in rowOf(change) && !servesAnother(change) && !isPartOfNamed(change),
  )
  const ofNamed = reached(named, wholeOf)
  const unnamed = [...records].filter((change) => !ofNamed.has(change) && !servesAnother(change))
  const left = [...(await stillThere(tx, named)).map(titleOf), ...(await personsOf(tx, unnamed))]
  return { changes: all.filter((change) => !staying.has(change)), left }
}
