import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"
import { reprintOutdated } from "@/lib/workflows/reprints/store/reprint"
import { answerWith } from "../answer"

const reprint = runAside("lib/workflows/reprints/store/reprint", { reprintOutdated })

/** Everything that changed since it was printed, as one zip. */
export const GET = route(
  { writes: true },
  async (request: Request, { params }: { params: Promise<{ eventId: string }> }) => {
    const { eventId } = await params
    return answerWith(request, (actor, when) => reprint(actor, eventId, when))
  },
)
