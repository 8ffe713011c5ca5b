import type { HomeLine } from "@/components/session/itinerary/person-lines"
import { eventsOfLink, type OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { meetingStates } from "@/lib/core/meeting-state/queries"
import { toMinutes } from "@/lib/kernel/interval"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import { unitFeed } from "@/lib/session/itineraries/queries/feeds/unit"
import { placeOf } from "@/lib/session/itineraries/rules/diff"
import { ownDays } from "@/lib/session/itineraries/rules/own-days"

/** The coming meetings that concern somebody of a unit, as its calendar has them. Nothing for a person's link. */
export async function unitMeetings(link: OpenedLink | null, zone: Zone, now: Date): Promise<HomeLine[]> {
  if (!link || link.personId !== null) return []
  const eventIds = (await eventsOfLink(link)).filter(({ endsOn }) => endsOn >= dayOf(now, zone)).map(({ id }) => id)
  if (eventIds.length === 0) return []
  const { parts } = await unitFeed(link.id, link.name, eventIds)
  const entries = parts.flatMap((part) => part.entries)
  const stateOf = await meetingStates({ meetingIds: entries.map(({ meetingId }) => meetingId) })
  return ownDays(entries, zone, now, stateOf).ahead.map((entry): HomeLine => {
    const from = new Date(entry.startsAt)
    const words = { text: entry.title, brief: [entry.title, placeOf(entry)] }
    return { ...words, at: toMinutes(from), day: dayOf(from, zone), zone, section: "next", urgency: "planned" }
  })
}
