import { joinKept } from "@/lib/core/imports/rules/kept"
import { isMergedWithAbove, isWanted, settleJoined } from "@/lib/core/imports/rules/row"
import { clauses } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { isBlank, textOf } from "@/lib/kernel/sheets/sheet"
import { isCancelled } from "./changed"
import type { ScheduleField, ScheduleRow } from "./fields"

const SHARED = ["day", "period", "time", "from", "to", "room"] as const

const takesPlace = ({ status, values }: ScheduleRow): boolean => status === undefined && !isCancelled(values)

/** Rows with attendees of their own are groups that meet side by side, as under 各代表团驻地. */
function continues(row: ScheduleRow, first: ScheduleRow): boolean {
  const isSame = (field: ScheduleField): boolean =>
    isBlank(row.values[field]) || textOf(row.values[field]) === textOf(first.values[field])
  return (
    (isMergedWithAbove(row, "room") || (!row.hasColumn("room") && isMergedWithAbove(row, "title"))) &&
    (["time", "from", "period"] as const).some((field) => isMergedWithAbove(row, field)) &&
    SHARED.every(isSame) &&
    (isSame("scope") || isSame("title")) &&
    !textOf(row.values.room).startsWith("各") &&
    !/\d[:：]\d\d/.test(textOf(row.values.title)) &&
    !isWanted(row)
  )
}

function join(first: ScheduleRow, others: readonly ScheduleRow[]): void {
  const distinct = (field: ScheduleField): string[] =>
    [...new Set([first, ...others].map(({ values }) => textOf(values[field]).trim()))].filter(Boolean)
  const titles = distinct("title").map((title) => title.replace(/\s+/g, " "))
  const items = [...(titles.length > 1 ? titles : []), ...distinct("agenda")]
  if (items.length > 0) {
    first.values.agenda = items.join("\n")
    first.show("agenda", items)
  }
  for (const field of ["scope", "chair", "speaker", "moderator", "note", "description"] as const)
    if (distinct(field).length > 0) first.values[field] = clauses(distinct(field), officeLocale())
  for (const row of others) {
    first.kept = joinKept(first.kept, row.kept)
    settleJoined(row, first.number)
  }
}

/** Rows whose time and room are merged cells are the items of one meeting. Returns the rows that remain. */
export function joinSlots(rows: readonly ScheduleRow[]): ScheduleRow[] {
  const slots: [ScheduleRow, ...ScheduleRow[]][] = []
  for (const row of rows.filter(takesPlace)) {
    const slot = slots.at(-1)
    if (slot && continues(row, slot[0])) slot.push(row)
    else slots.push([row])
  }
  for (const [first, ...others] of slots) if (others.length > 0) join(first, others)
  return rows.filter(({ status }) => status !== "joined")
}
