import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { route } from "@/lib/platform/route"
import { publishedHall } from "@/lib/session/itineraries/queries/published-hall"
import { hallDrawing } from "@/lib/session/itineraries/rules/mini-map"

type Params = { link: string; versionId: string; hallId: string; floor: string }

/** The published hall without people; `?names` with the names of seats and doors. It never changes, so browsers may cache it. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<Params> }) => {
  const { link, versionId, hallId, floor } = await params
  const delegate = await delegateByToken(link)
  const hall = delegate && (await publishedHall(delegate, versionId, hallId))
  if (!hall) return new Response(null, { status: 404 })
  return new Response(hallDrawing(hall, floor, new URL(request.url).searchParams.has("names")), {
    headers: {
      "Content-Type": "image/svg+xml; charset=utf-8",
      "Cache-Control": "private, max-age=604800, immutable",
      "Content-Security-Policy": "default-src 'none'; style-src 'unsafe-inline'",
      "X-Content-Type-Options": "nosniff",
    },
  })
})
