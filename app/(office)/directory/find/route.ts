import { findPersons } from "@/lib/core/directory/queries/people"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import { currentActor } from "@/lib/platform/auth"
import { route } from "@/lib/platform/route"

const MOST = 12

/** People of the directory whom the user may see, for picking. */
export const GET = route({}, async (request: Request) => {
  const actor = await currentActor()
  const headers = { "Cache-Control": "private, no-store" }
  if (!actor) return Response.json(null, { status: 401, headers })
  const query = directoryView.shape.q.parse(new URL(request.url).searchParams.get("q"))
  return Response.json(await findPersons(actor, query, MOST), { headers })
})
