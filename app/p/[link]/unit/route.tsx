import { gonePage } from "@/app/_link/document"
import { route } from "@/lib/platform/route"
import type { LinkContext } from "../context"
import { previewPage, UNIT_ROUTE_LIMITS } from "./answers"
import { personalReader, personalUnitPage } from "./personal-link"

/** The page of a liaison, or of a head of delegation. */
export const GET = route({}, async (request: Request, context: LinkContext) =>
  personalUnitPage((await context.params).link, request),
)

export const POST = route(UNIT_ROUTE_LIMITS, async (request: Request, context: LinkContext) => {
  const reader = await personalReader((await context.params).link, "write")
  return reader ? previewPage(reader, request) : gonePage()
})
