import { checkedRoute } from "@/app/_link/checked-route"
import { gonePage } from "@/app/_link/document"
import { CARS_ROUTE_LIMITS, type CarsReader, carsPage, takeCarsForm } from "@/app/p/[link]/cars/cars-page"
import { actorOfLink, standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { route } from "@/lib/platform/route"

type Context = { params: Promise<{ token: string }> }

async function readerOf({ params }: Context): Promise<CarsReader | null> {
  const { token } = await params
  const link = await standingLinkByToken(token, "cars")
  if (!link?.personId) return null
  return { rider: { ...actorOfLink(link), personId: link.personId }, home: `/s/${token}` }
}

/** The rides of whoever has this standing link. */
export const GET = route({}, async (request: Request, context: Context) => {
  const reader = await readerOf(context)
  return reader ? carsPage(reader, new URL(request.url).searchParams.get("said")) : gonePage()
})

export const POST = checkedRoute("/cars", CARS_ROUTE_LIMITS, async (request: Request, context: Context) => {
  const reader = await readerOf(context)
  return reader ? takeCarsForm(reader, request) : gonePage()
})
