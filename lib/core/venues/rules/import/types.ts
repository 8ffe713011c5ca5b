import type { FileNote } from "@/lib/kernel/file-note"
import type { Mapping } from "@/lib/kernel/sheets/sheet"
import type { RoomInput } from "../../schema"

const IMPORT_PROBLEMS = [
  "venue_missing",
  "venue_unclear",
  "room_twice",
  "room_missing",
  "too_long",
  "not_a_number",
  "capacity_missing",
  "capacity_out_of_range",
  "minutes_out_of_range",
  "hours_unreadable",
  "hours_wrong",
  "layout_twice",
  "differs_from_above",
  "unknown_venue",
  "travel_differs",
  "formula",
  "remark_line",
  "out_of_use",
  // The room is read without this layout.
  "layout_unread",
  // The room is read without its location.
  "location_unread",
] as const

/**
 * A cell that cannot be used. Texts are messages venues.json `import.problems.*`. `row`: the row number in the sheet.
 */
export type ImportProblem = {
  sheet: string
  row: number
  /** The field, or "" for the whole row. */
  field: string
  code: (typeof IMPORT_PROBLEMS)[number]
  value: string
}

/**
 * A room as read from the file. Fields without a column are missing and keep their value. `venueInferred`: its sheet has no column of
 * venues, and `venue` is "" where nothing else names one.
 */
export type FileRoom = {
  venue: string
  venueInferred?: true
  name: string
  address?: string
  sheet: string
  row: number
} & Partial<Omit<RoomInput, "id" | "venueId" | "name">>

export type FileTravel = { from: string; to: string; minutes: number; sheet: string; row: number }

/** How a sheet was interpreted. The user can change the columns. */
export type ReadSheet = {
  sheet: string
  kind: "rooms" | "travel-matrix" | "travel-list" | "none"
  headerRow: number
  mapping: Mapping
  headers: { column: number; header: string }[]
}

/** `notes`: what was assumed about the file, and sheets that were not read. */
export type RoomsFile = {
  notes: FileNote[]
  sheets: ReadSheet[]
  rooms: FileRoom[]
  travel: FileTravel[]
  problems: ImportProblem[]
}

export type Change = "create" | "update" | "unchanged"
export type FieldChange = { field: string; from: string; to: string }

export type PlannedVenue = { name: string; address: string; id: string | null; change: Change; changes: FieldChange[] }
export type PlannedRoom = {
  venue: string
  row: number
  change: Change
  changes: FieldChange[]
  /** The complete values after the import. `venueId` is "" when the venue will be created. */
  values: RoomInput
}
export type PlannedTravel = { from: string; to: string; minutes: number; before: number | null; change: Change }

/** What an import would do. Nothing is deleted; rows with problems are left out. */
export type RoomsImportPlan = {
  notes: FileNote[]
  sheets: ReadSheet[]
  venues: PlannedVenue[]
  rooms: PlannedRoom[]
  travel: PlannedTravel[]
  problems: ImportProblem[]
}
