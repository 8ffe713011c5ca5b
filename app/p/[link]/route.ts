import { route } from "@/lib/platform/route"
import { crashPage } from "./document"
import { ownPage } from "./own-page"

export const GET = route({}, async (request: Request, { params }: { params: Promise<{ link: string }> }) =>
  ownPage((await params).link, Object.fromEntries(new URL(request.url).searchParams)).catch(crashPage),
)
