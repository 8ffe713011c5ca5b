import { crashPage, gonePage } from "@/app/_link/document"
import { listPage } from "@/app/p/[link]/suggestions/list-page"
import { readerOfStandingLink } from "@/app/p/[link]/suggestions/reader"
import { route } from "@/lib/platform/route"

/** A deputy's motions and suggestions, and those that are open to all. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ token: string }> }) => {
  const reader = await readerOfStandingLink((await params).token)
  return reader ? listPage(reader, new URL(request.url).searchParams).catch(crashPage) : gonePage()
})
