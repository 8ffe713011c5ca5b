import { CARS_ROUTE_LIMITS, type CarsReader, carsPage, takeCarsForm } from "@/app/p/[link]/cars/cars-page"
import { gonePage } from "@/app/p/[link]/document"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { route } from "@/lib/platform/route"

type Context = { params: Promise<{ token: string }> }

async function readerOf({ params }: Context): Promise<CarsReader | null> {
  const { token } = await params
  const link = await standingLinkByToken(token)
  if (!link?.personId) return null
  // The link belongs to no event, so the audit log names it in the place of a participation.
  const { id: participationId, name, personId } = link
  return { rider: { kind: "delegate", participationId, eventId: OFFICE_ID, name, personId }, home: `/s/${token}` }
}

/** The rides of whoever has this standing link. */
export const GET = route({}, async (request: Request, context: Context) => {
  const reader = await readerOf(context)
  return reader ? carsPage(reader, new URL(request.url).searchParams.get("said")) : gonePage()
})

export const POST = route(CARS_ROUTE_LIMITS, async (request: Request, context: Context) => {
  const reader = await readerOf(context)
  return reader ? takeCarsForm(reader, request) : gonePage()
})
