import { gonePage } from "@/app/_link/document"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { followStandingLink } from "@/lib/core/directory/store/standing-links"
import { route } from "@/lib/platform/route"

/** Leads from a standing link to its holder's page in one event. */
export const GET = route(
  {},
  async (_request: Request, { params }: { params: Promise<{ token: string; eventId: string }> }) => {
    const { token, eventId } = await params
    const link = await standingLinkByToken(token)
    const path = link && (await followStandingLink(link, eventId))
    return path
      ? new Response(null, { status: 303, headers: { Location: path, "Cache-Control": "private, no-store" } })
      : gonePage()
  },
)
