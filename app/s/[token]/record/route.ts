import { checkedRoute } from "@/app/_link/checked-route"
import { crashPage, gonePage } from "@/app/_link/document"
import { type RecordReader, recordPage } from "@/app/p/[link]/record/record-page"
import { RECORD_ROUTE_LIMITS, takeRecordForm } from "@/app/p/[link]/record/take-form"
import { actorOfLink, standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { route } from "@/lib/platform/route"

type Context = { params: Promise<{ token: string }> }

async function readerOf({ params }: Context): Promise<RecordReader | null> {
  const { token } = await params
  const link = await standingLinkByToken(token, "record")
  if (!link?.personId) return null
  return { deputy: { ...actorOfLink(link), personId: link.personId }, home: `/s/${token}` }
}

/** The record of whoever has this standing link. */
export const GET = route({}, async (request: Request, context: Context) => {
  const reader = await readerOf(context)
  return reader ? recordPage(reader, request).catch(crashPage) : gonePage()
})

export const POST = checkedRoute("/record", RECORD_ROUTE_LIMITS, async (request: Request, context: Context) => {
  const reader = await readerOf(context)
  return reader ? takeRecordForm(reader, request) : gonePage()
})
