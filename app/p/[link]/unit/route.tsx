import { gonePage } from "@/app/_link/document"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { route } from "@/lib/platform/route"
import type { LinkContext } from "../context"
import { previewPage, UNIT_ROUTE_LIMITS, type UnitReader, unitPage } from "./answers"
import { receiptPage } from "./receipt-page"

/** The page has none of the liaison's own notices and changes, so opening it does not count as having seen those. */
async function readerOf({ params }: LinkContext): Promise<UnitReader | null> {
  const { link } = await params
  const actor = await delegateByToken(link)
  if (!actor || !(actor.actsForUnit || actor.isPlaceholder)) return null
  const home = `/p/${link}`
  return { actor, eventId: actor.eventId, home, page: `${home}/unit`, forms: `${home}/forms/` }
}

/** The page of a liaison, or of a head of delegation. */
export const GET = route({}, async (request: Request, context: LinkContext) => {
  const reader = await readerOf(context)
  return reader ? unitPage(reader, request) : receiptPage((await context.params).link)
})

export const POST = route(UNIT_ROUTE_LIMITS, async (request: Request, context: LinkContext) => {
  const reader = await readerOf(context)
  return reader ? previewPage(reader, request) : gonePage()
})
