import { crashPage, gonePage } from "@/app/_link/document"
import { route } from "@/lib/platform/route"
import { listPage } from "./list-page"
import { readerOfPersonalLink } from "./reader"

/** A deputy's motions and suggestions, and those that are open to all. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ link: string }> }) => {
  const reader = await readerOfPersonalLink((await params).link)
  return reader ? listPage(reader, new URL(request.url).searchParams).catch(crashPage) : gonePage()
})
