import { currentActor } from "@/lib/platform/auth"
import { route } from "@/lib/platform/route"
import { loadOwnerChoices } from "@/lib/session/tasks/queries/owners"

/** Everybody to whom the user can give a task of this event. */
export const GET = route({}, async (_: Request, { params }: { params: Promise<{ eventId: string }> }) => {
  const actor = await currentActor()
  const headers = { "Cache-Control": "private, no-store" }
  if (!actor) return Response.json(null, { status: 401, headers })
  const choices = await loadOwnerChoices(actor, (await params).eventId)
  return Response.json(choices, { status: choices ? 200 : 404, headers })
})
