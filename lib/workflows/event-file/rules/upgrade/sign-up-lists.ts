import type { EventFile } from "../../schema/file"

type ScopeRow = EventFile["tables"]["MeetingScope"][number]

const isLabelled = ({ kind, ref }: ScopeRow): boolean => kind === "PERSON" && ref !== ""

const keyOf = ({ meetingId, role, kind, participationId, optional, agendaItems, arrivalMinutes }: ScopeRow): string =>
  JSON.stringify([meetingId, role, kind, participationId, optional, agendaItems, arrivalMinutes])

/**
 * Release 0.5 stored sign-ups and day tickets as lists of people under a label. They become people whom the session names singly,
 * each once, as in the database's upgrade.
 */
export function withoutListLabels(file: EventFile): EventFile {
  const rows = file.tables.MeetingScope
  if (!rows.some(isLabelled)) return file
  const named = new Set(rows.filter((row) => !isLabelled(row)).map(keyOf))
  const MeetingScope = rows
    .filter((row) => !isLabelled(row) || named.size < named.add(keyOf(row)).size)
    .map((row) => (isLabelled(row) ? { ...row, ref: "" } : row))
  return { ...file, tables: { ...file.tables, MeetingScope } }
}
