import { gonePage } from "@/app/_link/document"
import { OFFLINE_ROUTE_LIMITS, offlineGone, offlinePage, offlineSync } from "@/app/offline-route"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { teamOfLink, teamView } from "@/lib/veterans/queries/own"
import { teamDeed } from "@/lib/veterans/schema/round"
import { takeDeed } from "@/lib/veterans/store/phone"

type Context = { params: Promise<{ token: string; teamId: string }> }

/** Null unless the holder of the link is responsible for the team. */
async function leaderOf({ params }: Context) {
  const { token, teamId } = await params
  const link = await standingLinkByToken(token, "rounds", "write")
  return link && (await teamOfLink(link, teamId)) ? { link, teamId } : null
}

/** The page of a team's phone, which works without a network. */
export const GET = route({}, async (request: Request, context: Context) =>
  (await leaderOf(context))
    ? offlinePage(request, {
        page: "team",
        title: (locale) => wordsFor(locale, "veterans")("phone.title"),
        words: ["veterans"],
      })
    : gonePage(),
)

/** Takes what the phone has entered, and answers with the team's stops. */
export const POST = route(OFFLINE_ROUTE_LIMITS, async (request: Request, context: Context) => {
  const leader = await leaderOf(context)
  if (!leader) return offlineGone()
  const { link, teamId } = leader
  return offlineSync(request, {
    deed: teamDeed,
    take: (entry) => takeDeed(link, teamId, entry, clock.now()),
    view: (now) => teamView(link, teamId, now),
  })
})
