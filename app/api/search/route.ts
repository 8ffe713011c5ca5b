import type { FoundLink } from "@/components/shell/search-dialog"
import { currentActor } from "@/lib/platform/auth"
import { currentLocale } from "@/lib/platform/i18n"
import { route } from "@/lib/platform/route"
import { searchInput } from "@/lib/workflows/search/schema"
import { foundLinks } from "./found"

/** The search from the navigation: everything this actor may open, formatted and linked. */
export const GET = route({}, async (request: Request) => {
  const actor = await currentActor()
  if (!actor) return new Response(null, { status: 401 })
  const input = searchInput.safeParse(Object.fromEntries(new URL(request.url).searchParams))
  if (!input.success) return new Response(null, { status: 400 })
  const found: FoundLink[] = await foundLinks(actor, input.data, await currentLocale())
  return Response.json(found, { headers: { "Cache-Control": "private, no-store" } })
})
