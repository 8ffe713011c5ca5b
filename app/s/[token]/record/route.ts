import { crashPage, gonePage } from "@/app/p/[link]/document"
import { type RecordReader, recordPage } from "@/app/p/[link]/record/record-page"
import { RECORD_ROUTE_LIMITS, takeRecordForm } from "@/app/p/[link]/record/take-form"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { route } from "@/lib/platform/route"

type Context = { params: Promise<{ token: string }> }

async function readerOf({ params }: Context): Promise<RecordReader | null> {
  const { token } = await params
  const link = await standingLinkByToken(token)
  if (!link?.personId) return null
  // The link belongs to no event, so the audit log names it in the place of a participation.
  const { id: participationId, name, personId } = link
  return { deputy: { kind: "delegate", participationId, eventId: OFFICE_ID, name, personId }, home: `/s/${token}` }
}

/** The record of whoever has this standing link. */
export const GET = route({}, async (request: Request, context: Context) => {
  const reader = await readerOf(context)
  return reader ? recordPage(reader, request).catch(crashPage) : gonePage()
})

export const POST = route(RECORD_ROUTE_LIMITS, async (request: Request, context: Context) => {
  const reader = await readerOf(context)
  return reader ? takeRecordForm(reader, request) : gonePage()
})
