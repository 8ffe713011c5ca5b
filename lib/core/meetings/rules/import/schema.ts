import type { FileNote } from "@/lib/kernel/file-note"
import type { Interval } from "@/lib/kernel/interval"
import type { JoinDetails } from "@/lib/kernel/joining/details"
import type { CellProblem } from "@/lib/kernel/sheets/import"
import type { Cell } from "@/lib/kernel/sheets/sheet"
import type { MeetingPlan, ScopeItem } from "../../schema"
import type { ScheduleField } from "./fields"

/**
 * Possible problems of a cell; texts are messages `import.problems.<code>`. Errors exclude the row, warnings do not.
 */
export type ScheduleProblemCode =
  | "title_missing"
  | "day_unreadable"
  | "day_without_year"
  | "day_without_month"
  | "day_ambiguous"
  | "day_only_weekday"
  | "day_by_weekday"
  | "day_above_unreadable"
  | "day_missing"
  | "time_unreadable"
  | "time_only_half"
  | "time_skipped"
  | "time_repeated"
  | "time_missing"
  | "time_absent"
  | "time_from_above"
  | "end_assumed"
  | "end_declined"
  | "ends_before_start"
  | "meeting_too_long"
  | "afternoon_assumed"
  | "night_time"
  | "next_day"
  | "after_midnight"
  | "repeats_unreadable"
  | "half_disagrees"
  | "all_day"
  | "remark_unread"
  | "formula_unread"
  | "remark_line"
  | "cancelled_line"
  | "change_in_words"
  | "weekday_disagrees"
  | "outside_event"
  | "room_unknown"
  | "code_twice"
  | "parent_unknown"
  | "parent_ring"
  | "scope_unknown"
  | "chair_unknown"
  | "scope_ambiguous"
  | "scope_away"
  | "delegations_only"
  | "delegations_missing"
  | "text_too_long"
  | "text_shortened"
  | "lines_differ"
  | "meeting_closed"

/**
 * A row of the file: the index of its sheet, the number shown in the spreadsheet, and its part in side-by-side lists. `cell`: its
 * cell (C5), in grids. `part`: from 1 for the further meetings of one row.
 */
export type Place = { sheet: number; row: number; block?: number; part?: number; cell?: string }

/**
 * The cells of one meeting by field. `alone`: the text of a row that has nothing else, such as a day above its meetings. `looks`: what is
 * known of the row already.
 */
export type SheetRecord = Omit<Place, "sheet"> & {
  cells: Readonly<Record<string, Cell>>
  alone?: string
  looks?: "leftOut" | "note" | "meeting"
}

export type ScheduleProblem = CellProblem &
  Place & {
    field: ScheduleField | null
    code: ScheduleProblemCode
  }

/** A part of a meeting that an import changes, as text. */
export type FieldChange = { field: string; from: string; to: string }

/** A meeting as read from the file, before it is compared with the plan. Minutes since the epoch. */
export type ScheduleEntry = Place & {
  /** `row` is 0 for a heading that has no row of its own. */
  code: string
  /** Code of the parent, "" = none. */
  parentCode: string
  title: string
  kind: string
  from: number | null
  to: number | null
  roomId: string | null
  otherRoomIds: readonly string[]
  track: string
  description: string
  layout: string
  scopeText: string
  chairText: string
  agenda: MeetingPlan["agenda"]
  note: string
  dress: string
  /** Taken out of the remarks or the description. */
  joining?: JoinDetails
  scopes: readonly ScopeItem[]
}

export type ScheduleRead = {
  entries: ScheduleEntry[]
  problems: ScheduleProblem[]
  /** The times of each record, also when something else of it is wrong. */
  rows: (Place & { times: readonly Interval[] })[]
  /** The fields for which each sheet has a column. Other fields keep their value in the plan. */
  columns: ReadonlyMap<number, ReadonlySet<string>>
  /** What was assumed about the whole file. */
  notes: FileNote[]
}
