import { checkedRoute } from "@/app/_link/checked-route"
import { gonePage } from "@/app/_link/document"
import { REPLIES_ROUTE_LIMITS } from "@/app/p/[link]/replies/link-parts"
import { type RepliesReader, repliesAnswer, takeRatingForm } from "@/app/p/[link]/replies/replies-page"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { signerOfLink } from "@/lib/deputies/replies/queries/access"
import { route } from "@/lib/platform/route"

type Context = { params: Promise<{ token: string }> }

async function readerOf({ params }: Context): Promise<RepliesReader | null> {
  const { token } = await params
  const link = await standingLinkByToken(token, "suggestionReplies")
  const signer = link && (await signerOfLink(link))
  return signer && { signer, home: `/s/${token}` }
}

/** The replies to the items of the person who has this standing link. */
export const GET = route({}, async (request: Request, context: Context) => {
  const reader = await readerOf(context)
  return reader ? repliesAnswer(reader, request) : gonePage()
})

export const POST = checkedRoute("/replies", REPLIES_ROUTE_LIMITS, async (request: Request, context: Context) => {
  const reader = await readerOf(context)
  return reader ? takeRatingForm(reader, request) : gonePage()
})
