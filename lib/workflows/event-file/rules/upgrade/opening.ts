import { proposeOpensEvent } from "@/lib/core/meetings/rules/propose"
import type { AnyRows } from "@/lib/kernel/tables/table"
import type { EventFile } from "../../schema/file"

/** Files of releases up to 0.6 do not say which session opens the event. They get what the database's upgrade gives. */
export function withOpeningMark(file: EventFile, written: AnyRows): EventFile {
  const Meeting = file.tables.Meeting.map((meeting, at) =>
    "opensEvent" in (written.Meeting?.[at] ?? {}) ? meeting : { ...meeting, opensEvent: proposeOpensEvent(meeting) },
  )
  return { ...file, tables: { ...file.tables, Meeting } }
}
