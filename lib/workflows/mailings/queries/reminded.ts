import { loadReplies } from "@/lib/core/guest-list/queries/attendees"
import { loadOwing } from "@/lib/core/notices/queries/owing"
import { receiptRows } from "@/lib/core/notices/queries/receipts"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { awayFrom, exclusionAt } from "@/lib/core/presence/rules/at-meeting"
import type { PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
import type { ReminderAudience } from "../schema"

/** Somebody who is expected at a session that has not begun. */
export type Expected = {
  readonly id: string
  readonly attended: readonly ItineraryEntry[]
  readonly first: ItineraryEntry
  readonly next: ItineraryEntry
  /** The sessions of their schedule to which they do not come. */
  readonly missedIds: readonly string[]
  readonly hasAccepted: boolean
  /** The notice to which they owe a reply. */
  readonly unansweredNoticeId: string | undefined
}

export const isInAudience = (audience: ReminderAudience, { hasAccepted, unansweredNoticeId }: Expected): boolean =>
  audience === "EXPECTED" || (audience === "COMING" ? hasAccepted : unansweredNoticeId !== undefined)

/**
 * Whom a reminder can go to, in the plan's order. Sessions are those of the plan, but replies, leave and the days on which people
 * come count at once. Leave that is only requested counts too. Callers check permissions.
 */
export async function loadExpected({ tx, event, plan, now }: PublishedReading): Promise<Expected[]> {
  const schedules = itinerariesOf(plan)
  const presence = await presenceOf(event.id, tx)
  const replies = await loadReplies(tx, event, [...schedules.keys()])
  const receipts = await receiptRows(tx, event.id, null, false)
  const accepted = new Set(receipts.filter(({ standing }) => standing === "attends").map((row) => row.participationId))
  const owing = await loadOwing(event.id, null, receipts, tx)
  const unanswered = new Map(owing.map(({ participationId, noticeId }) => [participationId, noticeId]))
  return [...schedules].flatMap(([id, entries]) => {
    const reply = replies.get(id)
    if (reply && reply !== "COMING") return []
    const attended = entries.filter(({ meetingId, startsAt, cancelled, away }) => {
      const session = { meetingId, startsAt: new Date(startsAt) }
      return !cancelled && !away && !exclusionAt(presence, id, session) && !awayFrom(presence, id, session)
    })
    const [first] = attended
    const next = attended.find(({ startsAt }) => new Date(startsAt) > now)
    if (!first || !next) return []
    const hasAccepted = reply === "COMING" || accepted.has(id)
    const missedIds = entries.filter((entry) => !attended.includes(entry)).map(({ meetingId }) => meetingId)
    return {
      id,
      attended,
      first,
      next,
      missedIds,
      hasAccepted,
      unansweredNoticeId: reply ? undefined : unanswered.get(id),
    }
  })
}
