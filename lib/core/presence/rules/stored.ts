import type { Close } from "@/lib/core/meeting-state/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { approvalWords, type LeaveApproval } from "./approval"
import { type Presence, presenceIndex, type Said } from "./at-meeting"
import { barredTimes } from "./bars"
import { type DatedPlace, limitedToTime, meetingEnds, outsideListing } from "./dated"
import type { DatedMandate } from "./mandates"
import { otherDays, type PlaceDays } from "./other-days"
import { scopeOf } from "./scope"

/** An answer as the database and an event file hold it. */
export type PresenceRow = Omit<Said, "scope" | "approval"> &
  Parameters<typeof scopeOf>[0] &
  LeaveApproval &
  Readonly<Record<"decidedAt" | "beginsAt" | "returnedAt" | "endedAt", Date | null>>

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

type Sources = {
  readonly meetings: readonly Pick<MeetingPlan, "id" | "to">[]
  readonly closes: readonly (Close & { readonly isSmall: boolean })[]
  readonly places: readonly DatedPlace[]
  readonly mandates: readonly DatedMandate[]
  readonly days?: readonly PlaceDays[]
}

/**
 * What follows from stored answers, given earliest first, from the dates of places, and from mandates. An answer that has ended without
 * a return counts only if it was an approved absence at a close. An absence from a small meeting can mean no later meeting, and so
 * counts whenever it was entered.
 */
export function presenceOfRows(
  rows: readonly PresenceRow[],
  { meetings, closes, places, mandates, days = [] }: Sources,
): Presence {
  const ends = meetingEnds(meetings, closes)
  const ofSessions = closes.filter(({ isSmall }) => !isSmall)
  const answers = rows.flatMap((row): Said[] => {
    const isAbsent = row.answer !== "ATTEND" && row.endedAt === null
    const notAt = closedTo(row, row.saidAt, isAbsent ? ofSessions : closes)
    const entry = limitedToTime({ ...saidOf(row), ...(notAt.length > 0 && { notAt }) }, row.beginsAt, null, ends)
    if (row.endedAt === null) return [entry]
    if (row.decision !== "APPROVED") return []
    if (row.returnedAt) return [limitedToTime(entry, null, row.returnedAt, ends)]
    const onlyAt = closedTo(row, row.endedAt, closes)
    return onlyAt.some((id) => !entry.notAt?.includes(id)) ? [{ ...entry, onlyAt }] : []
  })
  const unlisted = places.flatMap((place) => outsideListing(place, ends))
  return presenceIndex([...answers, ...unlisted, ...otherDays(days), ...barredTimes(mandates, ends)])
}
