import { checkedRoute } from "@/app/_link/checked-route"
import { gonePage } from "@/app/_link/document"
import { answerGet, answerPost, ITEMS_ROUTE_LIMITS } from "@/app/p/[link]/follow-up/answers"
import type { ItemsReader } from "@/app/p/[link]/follow-up/list-page"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { holderOfLink } from "@/lib/follow-up/follow-up/queries/own"
import { route } from "@/lib/platform/route"

type Context = { params: Promise<{ token: string }> }

async function readerOf({ params }: Context): Promise<ItemsReader | null> {
  const { token } = await params
  const link = await standingLinkByToken(token, "followUp")
  return link && { holder: await holderOfLink(link), home: `/s/${token}` }
}

/** The follow-up items of the unit or the person that has this standing link. */
export const GET = route({}, async (request: Request, context: Context) => {
  const reader = await readerOf(context)
  return reader ? answerGet(reader, request) : gonePage()
})

export const POST = checkedRoute("/follow-up", ITEMS_ROUTE_LIMITS, async (request: Request, context: Context) => {
  const reader = await readerOf(context)
  return reader ? answerPost(reader, request) : gonePage()
})
