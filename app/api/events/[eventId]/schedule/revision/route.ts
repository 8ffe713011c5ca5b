import { scheduleRevisionFor } from "@/lib/core/meetings/queries/revision"
import { currentActor } from "@/lib/platform/auth"
import { route } from "@/lib/platform/route"

type Context = { params: Promise<{ eventId: string }> }

const answer = (status: number, body: unknown): Response =>
  Response.json(body, { status, headers: { "Cache-Control": "private, no-store" } })

/** Changes to the schedule by other users, polled by open boards. Not found when the actor may not see the event. */
export const GET = route({}, async (request: Request, { params }: Context) => {
  const { eventId } = await params
  const actor = await currentActor()
  if (!actor) return answer(401, null)
  const since = new URL(request.url).searchParams.get("since") ?? ""
  const found = await scheduleRevisionFor(actor, eventId, BigInt(/^\d{1,18}$/.test(since) ? since : 0))
  return found ? answer(200, found) : answer(404, null)
})
