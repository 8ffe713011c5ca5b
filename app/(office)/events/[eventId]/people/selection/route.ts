import { guestListFor } from "@/lib/core/guest-list/queries/table"
import { selectableIn } from "@/lib/core/people/queries/roster"
import { rosterView } from "@/lib/core/people/schema/roster-view"
import { currentActor } from "@/lib/platform/auth"
import { currentLocale } from "@/lib/platform/i18n"
import { route } from "@/lib/platform/route"

/** The ids of all people in a view of the list, for "select all". */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ eventId: string }> }) => {
  const actor = await currentActor()
  if (!actor) return new Response(null, { status: 401 })
  const view = rosterView.parse(Object.fromEntries(new URL(request.url).searchParams))
  const people = await selectableIn(
    await guestListFor(actor, (await params).eventId, view, await currentLocale()),
    view,
  )
  if (!people) return new Response(null, { status: 404 })
  return Response.json(people, { headers: { "cache-control": "no-store" } })
})
