import { crashPage } from "@/app/_link/document"
import { route } from "@/lib/platform/route"
import { keptPage } from "./kept-page"
import { ownPage } from "./own-page"
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ link: string }> }) => {
  const { link } = await params
  const search = new URL(request.url).searchParams
  const isPlain = !["said", "refused", "leave"].some((name) => search.get(name))
  return (isPlain ? keptPage(link, request.headers) : ownPage(link, search)).catch(crashPage)
})
