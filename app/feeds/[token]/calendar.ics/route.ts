import type { FeedSubject } from "@/lib/core/accounts/schema/feeds"
import { feedByToken } from "@/lib/core/accounts/store/feed-links"
import { clock } from "@/lib/platform/clock"
import { route } from "@/lib/platform/route"
import { eventFeed } from "@/lib/session/itineraries/queries/feeds/event"
import { personFeed } from "@/lib/session/itineraries/queries/feeds/person"
import { programmeFeed } from "@/lib/session/itineraries/queries/feeds/programme"
import { roomFeed } from "@/lib/session/itineraries/queries/feeds/room"
import type { Feed } from "@/lib/session/itineraries/templates/feeds"
import { feedAnswer } from "../../feed-answer"

/** The link of a door opens its page, not a calendar. */
function read({ kind, subjectId }: FeedSubject): Promise<Feed | null> {
  if (kind === "EVENT") return eventFeed(subjectId)
  if (kind === "PROGRAMME") return programmeFeed(subjectId)
  if (kind === "PERSON") return personFeed(subjectId)
  return kind === "ROOM" ? roomFeed(subjectId, clock.now()) : Promise.resolve(null)
}

/**
 * The calendar of a feed link. Unknown, revoked and deleted ones get the same answer.
 */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ token: string }> }) => {
  const link = await feedByToken((await params).token)
  const feed = link && (await read(link))
  return feedAnswer(request, feed)
})
