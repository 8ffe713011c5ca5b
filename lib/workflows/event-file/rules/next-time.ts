import { emptier, planRows, rowChanger } from "@/lib/kernel/tables/plan-rows"
import {
  type AnyRow,
  inFileOrder,
  type NamedColumn,
  referencesOf,
  type Table,
  type Tables,
} from "@/lib/kernel/tables/table"
import { dayAfter } from "@/lib/kernel/when/days"
import { daysLater } from "@/lib/kernel/zoned"
import type { NextTime } from "../schema/file"
import type { FileTables } from "../schema/tables"
import { rowsIn } from "./read"

/** The ids of the rows that still have a part in the plan, such as a substitute who owns a task. Those do not stay behind. */
function idsWithWork(declared: Tables, given: FileTables): Set<unknown> {
  const ids = inFileOrder(declared).flatMap(([name, table]) => {
    const roles = referencesOf(table).filter(({ cascades, schema }) => !cascades && schema.safeParse(null).success)
    const rows = table.kind === "plan" ? rowsIn(given, name).filter((row) => !table.staysBehind?.(row)) : []
    return rows.flatMap((row) => roles.map((column) => row[column.name] ?? ""))
  })
  return new Set(ids)
}

function changeOf(column: NamedColumn, days: number, zone: string): ((value: unknown) => unknown) | null {
  if (column.nextTime === "emptied") return emptier(column)
  if (column.nextTime === "kept" || !column.time) return null
  const moved = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(moved)
    if (typeof value !== "string" || value === "") return value
    return column.time === "day" ? dayAfter(value, days) : daysLater(new Date(value), days, zone).toISOString()
  }
  return moved
}

const lengthOf = ({ startsAt, endsAt }: AnyRow): number => Date.parse(String(endsAt)) - Date.parse(String(startsAt))

/** A clock change can put a moved start at or after its end. The row then keeps its original length. */
function withPositiveLength(moved: AnyRow, original: AnyRow): AnyRow {
  if (!(lengthOf(moved) <= 0)) return moved
  return { ...moved, endsAt: new Date(Date.parse(String(moved.startsAt)) + lengthOf(original)).toISOString() }
}

/** The plan for another time: moved to `startsOn` exactly, or else by whole weeks, so that every meeting keeps its weekday. */
export function forNextTime(
  declared: Tables,
  given: FileTables,
  { startsOn, title, exactly }: NextTime,
  now: Date,
): FileTables {
  const { zone = "UTC", startsOn: before = startsOn } = given.Event[0] ?? {}
  const apart = (Date.parse(startsOn) - Date.parse(before)) / 86_400_000
  const days = exactly ? apart : 7 * Math.round(apart / 7)
  const working = idsWithWork(declared, given)
  const leaves = (table: Table, row: AnyRow): boolean => Boolean(table.staysBehind?.(row)) && !working.has(row.id)
  const plan = planRows(declared, given, leaves)
  const copied = inFileOrder(declared).map(([name, table]) => {
    const change = rowChanger(table, (column) => changeOf(column, days, zone))
    const changed = table.kind === "plan" ? rowsIn(plan, name).map((row) => withPositiveLength(change(row), row)) : []
    return [name, changed.map((row) => ({ ...row, ...table.nextTime?.(row, { title, now }) }))]
  })
  return { ...given, ...Object.fromEntries(copied) }
}
