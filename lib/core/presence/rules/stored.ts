import { approvalWords, type LeaveApproval } from "./approval"
import { type Presence, presenceIndex, type Said } from "./at-meeting"
import { scopeOf } from "./scope"

/** An answer as the database and an event file hold it. */
type PresenceRow = Omit<Said, "scope" | "approval"> & Parameters<typeof scopeOf>[0] & LeaveApproval

const saidOf = (row: PresenceRow): Said => {
  const { participationId, answer, decision, saidAt, reason, substituteName, substitutePost, substituteId } = row
  const about = { participationId, scope: scopeOf(row), answer, decision, saidAt, reason }
  const approval = decision === "APPROVED" && (row.decidedByName || row.enteredByName) ? approvalWords(row) : undefined
  return { ...about, substituteName, substitutePost, substituteId, approval }
}

/** What follows from the stored answers that still stand, given earliest first. */
export const presenceOfRows = (rows: readonly PresenceRow[]): Presence => presenceIndex(rows.map(saidOf))
