// The one place where an event file of an earlier release becomes a file of today. Each step gives what the database's migration
// gives, and recognises an earlier file by the fields that it lacks, or by values that are no longer written.

import type { AnyRows } from "@/lib/kernel/tables/table"
import { type EventFile, FILE_VERSION } from "../../schema/file"
import { withAbsentDays } from "./absent-days"
import { withFreeSeating } from "./free-seating"
import { withJoiningDetails } from "./joining-details"
import { withOpeningMark } from "./opening"
import { withoutListLabels } from "./sign-up-lists"
import { withTaskMarks } from "./task-marks"

/** By table, the fields that earlier releases wrote and today's schema refuses. */
const RETIRED: Readonly<Record<string, readonly string[]>> = {
  Task: `told escalatedToId announcedToId announcedAssignedAt announcedAt announcedStartsAt announcedDueAt announcedCalledOff
    announcedMeetingId announcedMeetingStart announcedRoomId announcedFirstDay`.split(/\s+/),
  TaskHelper: ["announcedAt"],
}

/** `written`: the rows as the file has them, with their retired fields and without defaults. */
type Step = (file: EventFile, written: AnyRows) => EventFile

/** Only the database can derive the states of meetings, which store/upgrade.ts does after the import. */
const markMissingStates: Step = (file, written) => (written.MeetingState ? file : { ...file, lacksStates: true })

const STEPS: readonly Step[] = [
  withFreeSeating,
  withOpeningMark,
  withJoiningDetails,
  withTaskMarks,
  withAbsentDays,
  withoutListLabels,
  markMissingStates,
]

/** A file that is yet to be validated, in the shape of today's version. Version 1 had a copy of the programme for each person. */
export function inCurrentShape(file: { version?: unknown; tables?: unknown }): { version?: unknown; tables?: unknown } {
  if (String(file.version) !== "1" || !(file.tables instanceof Object) || Array.isArray(file.tables)) return file
  const { Itinerary: _, ...tables } = Object(file.tables)
  return { ...file, version: FILE_VERSION, tables: withoutRetiredFields(tables) }
}

function withoutRetiredFields(tables: unknown): unknown {
  const stripped = Object.entries(RETIRED).flatMap(([name, fields]) => {
    const rows: unknown = Object(tables)[name]
    const strip = (row: unknown): unknown =>
      fields.some((field) => field in Object(row))
        ? Object.fromEntries(Object.entries(Object(row)).filter(([field]) => !fields.includes(field)))
        : row
    return Array.isArray(rows) ? [[name, rows.map(strip)]] : []
  })
  return stripped.length > 0 ? { ...Object(tables), ...Object.fromEntries(stripped) } : tables
}

/** Completes a validated file. */
export const upgradeEventFile: Step = (file, written) => STEPS.reduce((upgraded, step) => step(upgraded, written), file)
