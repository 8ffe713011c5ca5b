import { gonePage } from "@/app/_link/document"
import { OFFLINE_ROUTE_LIMITS, offlineGone, offlinePage, offlineSync } from "@/app/offline-route"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { boardingDeed } from "@/lib/logistics/buses/schema/inputs"
import { markBoarding } from "@/lib/logistics/buses/store/boarding"
import { leaderView, leadsBus } from "@/lib/logistics/buses/store/leader"
import { isOnVisit, markRollCall, rollCallView } from "@/lib/logistics/visits/store/roll-call"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"

type Context = { params: Promise<{ link: string }> }

/** The phone of a bus leader, at a session or on an inspection. */
export const GET = route({}, async (request: Request, { params }: Context) => {
  const leader = await delegateByToken((await params).link, "bus")
  if (!leader || !(await leadsBus(leader))) return gonePage()
  return offlinePage(request, {
    page: "bus",
    title: (locale) => wordsFor(locale, "buses")("phonePage.title"),
    words: ["buses"],
  })
})

export const POST = route(OFFLINE_ROUTE_LIMITS, async (request: Request, { params }: Context) => {
  const leader = await delegateByToken((await params).link, "bus", "write")
  if (!leader) return offlineGone()
  const [mark, view] = (await isOnVisit(leader)) ? [markRollCall, rollCallView] : [markBoarding, leaderView]
  return offlineSync(request, {
    deed: boardingDeed,
    take: (entry) => mark(leader, entry),
    view: (now) => view(leader, now),
  })
})
