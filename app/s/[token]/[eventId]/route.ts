import { answerForm } from "@/app/_link/answer-form"
import { checkedRoute } from "@/app/_link/checked-route"
import { gonePage } from "@/app/_link/document"
import { REPLY_FORMS } from "@/app/p/[link]/forms/work-forms"
import { previewPage, UNIT_ROUTE_LIMITS, type UnitReader, unitPage } from "@/app/p/[link]/unit/answers"
import { takePlaces } from "@/app/p/[link]/unit/take-places"
import { actorOfLink, type OpenedLink, standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { followStandingLink } from "@/lib/core/directory/store/standing-links"
import { route } from "@/lib/platform/route"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

type Params = { token: string; eventId: string }
type Context = { params: Promise<Params> }

function readerOf(link: OpenedLink, { token, eventId }: Params): UnitReader {
  const page = `/s/${token}/${eventId}`
  return { actor: actorOfLink(link), eventId, home: `/s/${token}`, page, forms: `${page}?form=` }
}

/** Leads from a standing link to its holder's page in one event. A unit for which the event has named nobody answers here. */
export const GET = route({}, async (request: Request, context: Context) => {
  const params = await context.params
  const link = await standingLinkByToken(params.token, "home")
  if (!link) return gonePage()
  const path = await followStandingLink(link, params.eventId)
  return path
    ? new Response(null, { status: 303, headers: { Location: path, "Cache-Control": "private, no-store" } })
    : unitPage(readerOf(link, params), request)
})

/** Takes the form that `?form=` names, or else a filled receipt to preview. */
export const POST = checkedRoute("/[eventId]", UNIT_ROUTE_LIMITS, async (request: Request, context: Context) => {
  const params = await context.params
  const link = await standingLinkByToken(params.token, "unit", "write")
  if (!link) return gonePage()
  const reader = readerOf(link, params)
  const form = new URL(request.url).searchParams.get("form") ?? ""
  const take = new Map(Object.entries(REPLY_FORMS)).get(form)
  if (!take) return previewPage(reader, request)
  const fields = Object.fromEntries(new URLSearchParams(await request.text()))
  if (form === "unit-places")
    return takePlaces(reader, request, fields, (refused) => unitPage(reader, request, refused))
  return answerForm(request, await editPlan(take)({ ...reader.actor, eventId: reader.eventId }, fields), {
    next: (done) => `${reader.page}?said=${done}`,
    back: ({ code }) => `${reader.page}?refused=${code}`,
  })
})
