import { pictureFor } from "@/lib/day/materials/store/picture"
import { route } from "@/lib/platform/route"

type Context = { params: Promise<{ link: string; materialId: string }> }

/** One page of a paper with its reader's watermark. Most requests are answered before they come here (instrumentation.ts). */
export const GET = route({}, async (request: Request, { params }: Context) => {
  const { link, materialId } = await params
  const picture = await pictureFor(link, materialId, Number(new URL(request.url).searchParams.get("page") ?? 1))
  if (!picture) return new Response(null, { status: 404, headers: { "Cache-Control": "private, no-store" } })
  return new Response(new Uint8Array(picture.body), { headers: picture.headers })
})
