import { checkedRoute } from "@/app/_link/checked-route"
import { gonePage } from "@/app/_link/document"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { authorOfDelegate } from "@/lib/deputies/suggestions/queries/own"
import { route } from "@/lib/platform/route"
import type { LinkContext } from "../context"
import { REPLIES_ROUTE_LIMITS } from "./link-parts"
import { type RepliesReader, repliesAnswer, takeRatingForm } from "./replies-page"

async function readerOf({ params }: LinkContext): Promise<RepliesReader | null> {
  const { link } = await params
  const delegate = await delegateByToken(link, "suggestionReplies")
  const signer = delegate && (await authorOfDelegate(delegate))
  return signer && { signer, home: `/p/${link}` }
}

/** The replies to the items of whoever has this personal link. */
export const GET = route({}, async (request: Request, context: LinkContext) => {
  const reader = await readerOf(context)
  return reader ? repliesAnswer(reader, request) : gonePage()
})

export const POST = checkedRoute("/replies", REPLIES_ROUTE_LIMITS, async (request: Request, context: LinkContext) => {
  const reader = await readerOf(context)
  return reader ? takeRatingForm(reader, request) : gonePage()
})
