import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"
import { linksInput } from "@/lib/session/documents/schema/links"
import { handOutLinks } from "@/lib/session/documents/store/links"
import { answerWith } from "../answer"

const handOut = runAside("lib/session/documents/store/links", { handOutLinks })

/** 专属链接 to hand out, by delegation. */
export const GET = route(
  { writes: true },
  async (request: Request, { params }: { params: Promise<{ eventId: string }> }) => {
    const { eventId } = await params
    const input = linksInput.safeParse(Object.fromEntries(new URL(request.url).searchParams))
    return answerWith(request, input.success ? (actor, when) => handOut(actor, eventId, input.data, when) : null)
  },
)
