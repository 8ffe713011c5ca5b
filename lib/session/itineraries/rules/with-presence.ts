import { isAway } from "@/lib/core/presence/rules/answer"
import { awayFrom, type Presence } from "@/lib/core/presence/rules/at-meeting"
import type { ItineraryEntry } from "../schema"

/**
 * One person's lines as they stand now: leave may have been approved, or taken back, after the version was published.
 * `turns`: how often that has happened; it raises the calendar sequence, so that subscribed calendars follow.
 */
export function withPresence(
  entries: readonly ItineraryEntry[],
  participationId: string,
  { presence, turns }: { presence: Presence; turns: number },
  cameTo?: ReadonlySet<string>,
): ItineraryEntry[] {
  return entries.map((entry) => {
    const { away: _, ...line } = entry
    const occasion = { meetingId: entry.meetingId, startsAt: new Date(entry.startsAt) }
    const { standing = "attends", bar } = awayFrom(presence, participationId, occasion) ?? {}
    const sequence = entry.sequence + turns
    return isAway(standing) && !cameTo?.has(entry.meetingId)
      ? { ...line, sequence, away: standing, seat: null, ...(bar && { bar }) }
      : { ...line, sequence }
  })
}
