import { readShareLink } from "@/lib/integration/neighbours/store/neighbours"
import { clock } from "@/lib/platform/clock"
import { route } from "@/lib/platform/route"

/** The busy times that are shared with a neighbour. A wrong link and an ended one get the same answer. */
export const GET = route({}, async (_: Request, { params }: { params: Promise<{ token: string }> }) => {
  const text = await readShareLink((await params).token, clock.now())
  const headers = { "Cache-Control": "private, no-store", "X-Robots-Tag": "noindex" }
  if (text === null) return new Response(null, { status: 404, headers })
  return new Response(text, { headers: { ...headers, "Content-Type": "text/calendar; charset=utf-8" } })
})
