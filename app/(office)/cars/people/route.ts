import { findRiders } from "@/lib/cars/cars/queries/choices"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import { currentActor } from "@/lib/platform/auth"
import { route } from "@/lib/platform/route"

const MOST = 12

/** People whom the user may name as riders or drivers, for picking. */
export const GET = route({}, async (request: Request) => {
  const actor = await currentActor()
  const headers = { "Cache-Control": "private, no-store" }
  if (!actor) return Response.json(null, { status: 401, headers })
  const query = directoryView.shape.q.parse(new URL(request.url).searchParams.get("q"))
  return Response.json(await findRiders(actor, query, MOST), { headers })
})
