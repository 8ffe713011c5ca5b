import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { pastEndSql } from "@/lib/core/people/queries/past-details"
import { LOCALES } from "@/lib/kernel/locale"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { type PlanExcerpt, partAbout } from "../rules/erased"
import type { PlanSnapshot } from "../schema"
import { storedPlan } from "./stored-plan"

/** The entries of a frozen plan that erasure has given a pseudonym. */
export function erasedIn({ people }: PlanSnapshot): PlanSnapshot["people"] {
  const pseudonyms = LOCALES.map((locale) => wordsFor(locale, "privacy")("pseudonym", { number: 0 }))
  return people.filter(({ name }) => pseudonyms.includes(name.replace(/\d+/, "0")))
}

/**
 * The erased people of a meeting that is over, or else of such an event, with their roles and seats. Only published versions still
 * have them: the one in force at the end, or a small meeting's latest. Null when there are none. Callers check permissions.
 */
export async function loadErased(
  event: Pick<EventHead, "id" | "kind">,
  meetingId?: string,
  tx: Tx = db(),
): Promise<(PlanExcerpt & { version: number }) | null> {
  const [row] = await tx.$queryRaw<{ id: string; snapshotStamp: string; number: number }[]>`
    SELECT v.id, v."snapshotStamp"::text, v.number FROM ${pastEndSql(event.id, meetingId)} past, "PlanVersion" v
    WHERE v."eventId" = ${event.id} AND v.status = 'PUBLISHED'
    ORDER BY (${isSmallMeeting(event)}::boolean OR v."publishedAt" <= past.at) DESC, v.number DESC LIMIT 1`
  if (!row) return null
  const plan = await storedPlan(tx, row)
  const people = erasedIn(plan)
  const meetings = plan.meetings.filter(({ id }) => !meetingId || id === meetingId)
  return people.length > 0 ? { ...partAbout({ ...plan, meetings }, people), version: row.number } : null
}
