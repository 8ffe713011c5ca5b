import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { pageFor } from "@/lib/day/materials/store/pages"
import { clock } from "@/lib/platform/clock"
import { route } from "@/lib/platform/route"

type Context = { params: Promise<{ link: string; materialId: string }> }

/** One page of a paper with its reader's watermark. Browsers do not keep it, so that access ends when the office says so. */
export const GET = route({}, async (request: Request, { params }: Context) => {
  const { link, materialId } = await params
  const page = Number(new URL(request.url).searchParams.get("page") ?? 1)
  const reader = await delegateByToken(link, "papers")
  const picture = reader && (await pageFor(reader, { materialId, page }, clock.now()))
  if (!picture?.ok) return new Response(null, { status: 404, headers: { "Cache-Control": "private, no-store" } })
  const headers = {
    "Cache-Control": "private, no-store",
    "Content-Type": "image/png",
    "Content-Length": String(picture.value.length),
    "X-Content-Type-Options": "nosniff",
    "X-Robots-Tag": "noindex, nofollow",
  }
  return new Response(new Uint8Array(picture.value), { headers })
})
