import { currentActor } from "@/lib/platform/auth"
import { route } from "@/lib/platform/route"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { progressOf } from "@/lib/workflows/late-change/queries/progress"

const headers = { "Cache-Control": "no-store" }

/** How far a late change has come, for its open page. */
export const GET = route(
  {},
  async (_: Request, { params }: { params: Promise<{ eventId: string; changeId: string }> }) => {
    const { eventId, changeId } = await params
    const actor = await currentActor()
    if (!actor) return new Response(null, { status: 401, headers })
    const found = await changesOf(actor, eventId, changeId)
    const change = found?.changes[0]
    return change
      ? Response.json(await progressOf(found.event, change), { headers })
      : new Response(null, { status: 404, headers })
  },
)
