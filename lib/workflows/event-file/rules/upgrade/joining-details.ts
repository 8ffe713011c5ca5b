import { collectMovedDetails, type MovedDetails, withMovedDetails } from "@/lib/kernel/joining/upgrade"
import type { AnyRows } from "@/lib/kernel/tables/table"
import type { EventFile } from "../../schema/file"

/** Files of releases up to 0.6 have passcodes in remarks. They get what the database's upgrade gives. */
export function withJoiningDetails(file: EventFile, written: AnyRows): EventFile {
  if (written.Meeting?.some((meeting) => "joinPasscode" in meeting)) return file
  const { Meeting, PlanVersion, NoticeRecipient } = file.tables
  const moved: MovedDetails = new Map()
  collectMovedDetails([Meeting, PlanVersion.map(({ snapshot }) => Object(snapshot).meetings)], moved)
  if (moved.size === 0) return file
  const copies = withMovedDetails({ Meeting, PlanVersion, NoticeRecipient }, moved)
  return { ...file, tables: { ...file.tables, ...copies } }
}
