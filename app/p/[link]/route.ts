import { route } from "@/lib/platform/route"
import { crashPage } from "./document"
import { keptPage } from "./kept-page"
import { ownPage } from "./own-page"
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ link: string }> }) => {
  const { link } = await params
  const search = Object.fromEntries(new URL(request.url).searchParams)
  return (
    search.said || search.refused || search.leave ? ownPage(link, search) : keptPage(link, request.headers)
  ).catch(crashPage)
})
