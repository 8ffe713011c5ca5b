import type { Told, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { PLAN_PART } from "@/lib/core/notices/schema/heard"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { daysBetween } from "@/lib/kernel/when/days"
import type { Worded } from "@/lib/kernel/worded"
import { shortIsoDay } from "@/lib/kernel/zoned"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { expectedAt } from "../rules/meeting-notice"
import { EVENT_DAYS, hasOtherDays } from "../rules/plan-facts"

type Days = Pick<EventHead, "startsOn" | "endsOn">

const say = wordsOf("notices")

/** Words an event's new days. Without `was` it does not say by how much they differ. */
export const daysWords = (was: Days | null, is: Days): Worded =>
  say((t, locale) => {
    const last = shortIsoDay(is.endsOn, locale)
    if (!was || was.startsOn !== is.startsOn)
      return t("changes.days", {
        first: shortIsoDay(is.startsOn, locale),
        last,
        single: String(is.startsOn === is.endsOn),
      })
    const added = daysBetween(was.endsOn, is.endsOn)
    return t("changes.lastDay", { longer: String(added > 0), count: Math.abs(added), last })
  })

/** The people of both plans, except those who are on leave from all their meetings to come. */
function concernedByDays(before: PlanSnapshot, after: PlanSnapshot, now: Date): string[] {
  const toCome = [...before.meetings, ...after.meetings].filter(({ endsAt }) => endsAt && new Date(endsAt) > now)
  const away = new Set(toCome.flatMap((meeting) => meeting.away ?? []).map(({ participationId }) => participationId))
  for (const meeting of toCome) for (const id of expectedAt(meeting)) away.delete(id)
  const known = new Set(before.people.map(({ id }) => id))
  return stillListed(after.people)
    .map(({ id }) => id)
    .filter((id) => known.has(id) && !away.has(id))
}

/** The lines of a version that changes the event's days. A small meeting's day is in its invitation. Callers check permissions. */
export async function loadDaysLines(
  { tx, event, now }: Omit<Writing, "actor">,
  before: PlanSnapshot,
  after: PlanSnapshot,
): Promise<Told[]> {
  if (isSmallMeeting(event) || !hasOtherDays(before, after, now)) return []
  const heard = (await latestPublished(tx, event.id))?.number ?? 0
  const words = daysWords(before.event, after.event)
  return concernedByDays(before, after, now).map((id) => ({ id, words, part: PLAN_PART, about: EVENT_DAYS, heard }))
}
