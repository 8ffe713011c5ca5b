import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { ownPart } from "@/lib/session/itineraries/queries/own"

/** Lets a phone put the delegate's own page on its home screen, with the name of the event. */
export const GET = route({}, async (_request: Request, { params }: { params: Promise<{ link: string }> }) => {
  const { link } = await params
  const delegate = await delegateByToken(link, "entry")
  const part = delegate && (await ownPart(delegate))
  if (!delegate || !part) return new Response(null, { status: 404 })
  const page = `/p/${link}`
  const icon = (size: number) => ({ src: `/own-page-${size}.png`, sizes: `${size}x${size}`, type: "image/png" })
  const manifest = {
    name: `${part.event.shortTitle} · ${wordsFor(delegate.language, "delegate")("title")}`,
    short_name: part.event.shortTitle,
    id: page,
    start_url: page,
    scope: page,
    display: "minimal-ui",
    lang: delegate.language,
    background_color: "#fbfaf7",
    theme_color: "#fbfaf7",
    icons: [icon(192), icon(512)],
  }
  return new Response(JSON.stringify(manifest), {
    headers: { "Content-Type": "application/manifest+json; charset=utf-8", "Cache-Control": "private, no-store" },
  })
})
