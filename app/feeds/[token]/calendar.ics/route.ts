import type { FeedSubject } from "@/lib/core/accounts/schema/feeds"
import { feedByToken } from "@/lib/core/accounts/store/feed-links"
import { accountByFeedToken } from "@/lib/core/accounts/store/own-feed"
import { clock } from "@/lib/platform/clock"
import { route } from "@/lib/platform/route"
import { eventFeed } from "@/lib/session/itineraries/queries/feeds/event"
import { programmeFeed } from "@/lib/session/itineraries/queries/feeds/programme"
import { roomFeed } from "@/lib/session/itineraries/queries/feeds/room"
import type { Feed } from "@/lib/session/itineraries/templates/feeds"
import { accountFeed } from "@/lib/workflows/personal-page/queries/account-feed"
import { personFeed } from "@/lib/workflows/personal-page/queries/person-feed"
import { feedAnswer } from "../../feed-answer"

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
  const { token } = await params
  const link = await feedByToken(token, "calendar")
  if (link) return feedAnswer(request, await read(link))
  const userId = await accountByFeedToken(token)
  return feedAnswer(request, userId ? await accountFeed(userId) : null)
})
