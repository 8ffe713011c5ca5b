import { readManualPicture } from "@/lib/platform/manual-files"
import { route } from "@/lib/platform/route"

/** The picture of a page of the manual, or with `?lang=en` of the English help. */
export const GET = route(
  { signedIn: true },
  async (request: Request, { params }: { params: Promise<{ page: string }> }) => {
    const inEnglish = new URL(request.url).searchParams.get("lang") === "en"
    const picture = await readManualPicture((await params).page, inEnglish)
    if (!picture) return new Response(null, { status: 404 })
    return new Response(picture, { headers: { "Content-Type": "image/png", "Cache-Control": "private, max-age=3600" } })
  },
)
