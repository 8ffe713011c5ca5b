import type { UserActor } from "@/lib/kernel/actor"
import { currentActor } from "@/lib/platform/auth"
import { sharingReads } from "@/lib/platform/per-request"
import { route } from "@/lib/platform/route"

/**
 * A route that an open page asks by itself, and does not wait for. Such requests never hold up the user's next click
 * (lib/platform/asker.ts). `read` writes nothing, and returns null for what the user may not see.
 */
export const backgroundRoute = (read: (actor: UserActor, parameters: URLSearchParams) => Promise<object | null>) =>
  route({}, async (request: Request) => {
    const actor = await currentActor()
    if (!actor) return new Response(null, { status: 401 })
    const answer = await sharingReads(() => read(actor, new URL(request.url).searchParams))
    return Response.json(answer, { status: answer ? 200 : 404, headers: { "Cache-Control": "private, no-store" } })
  })
