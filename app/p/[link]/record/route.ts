import { checkedRoute } from "@/app/_link/checked-route"
import { crashPage, gonePage } from "@/app/_link/document"
import { personOfDelegate } from "@/lib/cars/cars/queries/own"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { route } from "@/lib/platform/route"
import type { LinkContext } from "../context"
import { type RecordReader, recordPage } from "./record-page"
import { RECORD_ROUTE_LIMITS, takeRecordForm } from "./take-form"

async function readerOf({ params }: LinkContext): Promise<RecordReader | null> {
  const { link } = await params
  const delegate = await delegateByToken(link, "record")
  return delegate && { deputy: { ...delegate, personId: await personOfDelegate(delegate) }, home: `/p/${link}` }
}

/** The record of whoever has this personal link. */
export const GET = route({}, async (request: Request, context: LinkContext) => {
  const reader = await readerOf(context)
  return reader ? recordPage(reader, request).catch(crashPage) : gonePage()
})

export const POST = checkedRoute("/record", RECORD_ROUTE_LIMITS, async (request: Request, context: LinkContext) => {
  const reader = await readerOf(context)
  return reader ? takeRecordForm(reader, request) : gonePage()
})
