import { gonePage } from "@/app/_link/document"
import { copiesPage, syncCopies } from "@/app/copies-route"
import { OFFLINE_ROUTE_LIMITS, offlineGone } from "@/app/offline-route"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { numberedFor } from "@/lib/day/materials/queries/copy-desk"
import { route } from "@/lib/platform/route"

type Context = { params: Promise<{ link: string; materialId: string }> }

/** The holder of the link, if they collect the copies of this paper. */
async function collectorOf({ params }: Context) {
  const { link, materialId } = await params
  const actor = await delegateByToken(link, "papers", "write")
  if (!actor) return null
  const ask = { eventId: actor.eventId, materialId }
  return (await numberedFor(actor, ask)) && { actor, ask }
}

export const GET = route({}, async (request: Request, context: Context) =>
  (await collectorOf(context)) ? copiesPage(request) : gonePage(),
)

export const POST = route(OFFLINE_ROUTE_LIMITS, async (request: Request, context: Context) => {
  const collector = await collectorOf(context)
  return collector ? syncCopies(request, collector.actor, collector.ask) : offlineGone()
})
