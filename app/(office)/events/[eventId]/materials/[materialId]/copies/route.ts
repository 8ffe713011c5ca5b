import { copiesPage, syncCopies } from "@/app/copies-route"
import { OFFLINE_ROUTE_LIMITS, offlineGone } from "@/app/offline-route"
import { numberedFor, type OneMaterial } from "@/lib/day/materials/queries/copy-desk"
import { currentActor } from "@/lib/platform/auth"
import { route } from "@/lib/platform/route"

type Context = { params: Promise<OneMaterial> }

export const GET = route({ signedIn: true }, async (request: Request, { params }: Context) => {
  const actor = await currentActor()
  return actor && (await numberedFor(actor, await params)) ? copiesPage(request) : new Response(null, { status: 404 })
})

export const POST = route(
  { ...OFFLINE_ROUTE_LIMITS, signedIn: true },
  async (request: Request, { params }: Context) => {
    const actor = await currentActor()
    return actor && (await numberedFor(actor, await params)) ? syncCopies(request, actor, await params) : offlineGone()
  },
)
