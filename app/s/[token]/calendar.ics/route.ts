import { feedAnswer } from "@/app/feeds/feed-answer"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { route } from "@/lib/platform/route"
import { unitFeed } from "@/lib/session/itineraries/queries/feeds/unit"
import { personFeed } from "@/lib/workflows/personal-page/queries/person-feed"

/** The one calendar of a standing link, over all events to which it leads. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ token: string }> }) => {
  const link = await standingLinkByToken((await params).token, "calendar")
  const feed =
    link && (await (link.personId ? personFeed(link.personId, link.reach) : unitFeed(link.id, link.name, link.reach)))
  return feedAnswer(request, feed)
})
