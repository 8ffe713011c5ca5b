import { checkedRoute } from "@/app/_link/checked-route"
import { gonePage } from "@/app/_link/document"
import { personOfDelegate } from "@/lib/cars/cars/queries/own"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { route } from "@/lib/platform/route"
import type { LinkContext } from "../context"
import { CARS_ROUTE_LIMITS, type CarsReader, carsPage, takeCarsForm } from "./cars-page"

async function readerOf({ params }: LinkContext): Promise<CarsReader | null> {
  const { link } = await params
  const delegate = await delegateByToken(link, "cars")
  return delegate && { rider: { ...delegate, personId: await personOfDelegate(delegate) }, home: `/p/${link}` }
}

/** The rides of whoever has this personal link. */
export const GET = route({}, async (request: Request, context: LinkContext) => {
  const reader = await readerOf(context)
  return reader ? carsPage(reader, new URL(request.url).searchParams.get("said")) : gonePage()
})

export const POST = checkedRoute("/cars", CARS_ROUTE_LIMITS, async (request: Request, context: LinkContext) => {
  const reader = await readerOf(context)
  return reader ? takeCarsForm(reader, request) : gonePage()
})
