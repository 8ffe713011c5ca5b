import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { RoomDto } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { clauses, enumerated } from "@/lib/kernel/listed"
import {
  type CellProblem,
  hasErrors,
  type PreviewRow,
  type ReadRow,
  type RowStatus,
  rowKey,
} from "@/lib/kernel/sheets/import"
import type { ScheduleImport } from "./plan-import"
import type { ScheduleEntry, ScheduleRead } from "./schema"

/** What the entries of one row were read as. */
function readRowOf(entries: readonly ScheduleEntry[], rooms: readonly RoomDto[]): ReadRow {
  const titles = entries.flatMap(({ roomId }) => {
    const room = rooms.find(({ id }) => id === roomId)
    return room ? [roomTitle(room)] : []
  })
  const times = entries.flatMap(({ from, to }) => (from === null || to === null ? [] : [{ from, to }]))
  return {
    times: times.filter(
      (time, index) => times.findIndex(({ from, to }) => from === time.from && to === time.to) === index,
    ),
    room: enumerated([...new Set(titles)]),
    people: clauses([entries[0]?.scopeText, entries[0]?.chairText], "zh-CN"),
  }
}

const STATUSES: readonly RowStatus[] = ["create", "update", "unchanged"]

/** All rows of the file with what they were read as, and what would happen to them. */
export function previewRows(read: ScheduleRead, plan: ScheduleImport, rooms: readonly RoomDto[]): PreviewRow[] {
  const items = groupedBy(
    plan.items.filter(({ entry }) => entry.row > 0),
    ({ entry }) => rowKey(entry),
  )
  const problemsByRow = groupedBy(plan.problems, rowKey)
  return read.rows.map(({ skipped, times, ...row }): PreviewRow => {
    const own = items.get(rowKey(row)) ?? []
    const problems = (problemsByRow.get(rowKey(row)) ?? []).map(
      ({ field, code, severity, data }): CellProblem => ({ field, code, severity, data }),
    )
    const action = STATUSES.find((status) => own.some((item) => item.action === status))
    const status = skipped ? "skipped" : !action || hasErrors(problems) ? "error" : action
    const changes = own.flatMap((item) => item.changes)
    const byHand = own.flatMap((item) => item.byHand)
    const entries = own.map(({ entry }) => entry)
    const known = entries.length > 0 ? readRowOf(entries, rooms) : { times, room: "", people: "" }
    return {
      ...row,
      status,
      problems,
      changes,
      ...(byHand.length > 0 ? { byHand } : {}),
      ...(entries.length + times.length > 0 ? { read: known } : {}),
    }
  })
}
