import { loadFloorPicture } from "@/lib/core/venues/queries/floor-pictures"
import { currentActor } from "@/lib/platform/auth"
import { route } from "@/lib/platform/route"

/** A venue's own plan, which lies under a floor plan. Its id is a hash of its bytes, so a browser may keep it. */
export const GET = route({ signedIn: true }, async (_: Request, { params }: { params: Promise<{ id: string }> }) => {
  const actor = await currentActor()
  const bytes = actor && (await loadFloorPicture(actor, (await params).id))
  if (!bytes) return new Response(null, { status: 404 })
  return new Response(bytes, { headers: { "Content-Type": "image/webp", "Cache-Control": "private, max-age=86400" } })
})
