import { checkedRoute } from "@/app/_link/checked-route"
import { gonePage } from "@/app/_link/document"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { holderOfDelegate } from "@/lib/follow-up/follow-up/queries/own"
import { route } from "@/lib/platform/route"
import type { LinkContext } from "../context"
import { answerGet, answerPost, ITEMS_ROUTE_LIMITS } from "./answers"
import type { ItemsReader } from "./list-page"

async function readerOf({ params }: LinkContext): Promise<ItemsReader | null> {
  const { link } = await params
  const delegate = await delegateByToken(link, "followUp")
  const holder = delegate && (await holderOfDelegate(delegate))
  return holder && { holder, home: `/p/${link}` }
}

/** The follow-up items of whoever has this personal link of the office. */
export const GET = route({}, async (request: Request, context: LinkContext) => {
  const reader = await readerOf(context)
  return reader ? answerGet(reader, request) : gonePage()
})

export const POST = checkedRoute("/follow-up", ITEMS_ROUTE_LIMITS, async (request: Request, context: LinkContext) => {
  const reader = await readerOf(context)
  return reader ? answerPost(reader, request) : gonePage()
})
