import type { Close } from "@/lib/core/meeting-state/schema"
import { approvalWords, type LeaveApproval } from "./approval"
import { type Presence, presenceIndex, type Said } from "./at-meeting"
import { scopeOf } from "./scope"

/** An answer as the database and an event file hold it. */
type PresenceRow = Omit<Said, "scope" | "approval"> &
  Parameters<typeof scopeOf>[0] &
  LeaveApproval & { readonly decidedAt: Date | null; readonly endedAt: Date | null }

const saidOf = (row: PresenceRow): Said => {
  const { participationId, answer, decision, saidAt, reason, substituteName, substitutePost, substituteId } = row
  const about = { participationId, scope: scopeOf(row), answer, decision, saidAt, reason }
  const approval = decision === "APPROVED" && (row.decidedByName || row.enteredByName) ? approvalWords(row) : undefined
  const later = decision === "APPROVED" && row.decidedAt && row.decidedAt > saidAt ? { approvedAt: row.decidedAt } : {}
  return {
    ...about,
    ...later,
    substituteName,
    substitutePost,
    substituteId,
    approval,
    ...(row.bar && { bar: row.bar }),
  }
}

/**
 * The meetings on which an answer that is given or ended at this instant has no effect: those that have closed. One that names a
 * single meeting, or a span that is over, is meant as a correction and has its effect.
 */
function closedTo({ meetingId, to }: PresenceRow, at: Date, closes: readonly Close[]): string[] {
  const corrects = meetingId !== null || (to !== null && to <= at)
  return corrects ? [] : closes.filter(({ since }) => since < at).map((close) => close.meetingId)
}

/**
 * What follows from stored answers, given earliest first. One that has ended counts only if it was an approved absence at a close. An
 * absence from a small meeting can mean no later meeting, and so counts whenever it was entered.
 */
export function presenceOfRows(
  rows: readonly PresenceRow[],
  closes: readonly (Close & { readonly isSmall: boolean })[],
): Presence {
  const ofSessions = closes.filter(({ isSmall }) => !isSmall)
  const receipts = rows.flatMap((row): Said[] => {
    const isAbsent = row.answer !== "ATTEND" && row.endedAt === null
    const notAt = closedTo(row, row.saidAt, isAbsent ? ofSessions : closes)
    const receipt = { ...saidOf(row), ...(notAt.length > 0 && { notAt }) }
    if (row.endedAt === null) return [receipt]
    const onlyAt = row.decision === "APPROVED" ? closedTo(row, row.endedAt, closes) : []
    return onlyAt.length > notAt.length ? [{ ...receipt, onlyAt }] : []
  })
  return presenceIndex(receipts)
}
