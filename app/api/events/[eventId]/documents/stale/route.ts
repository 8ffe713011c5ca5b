import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"
import { reprintStaleWithRota } from "@/lib/session/shifts/store/papers"
import { answerWith } from "../answer"

const reprint = runAside("lib/session/shifts/store/papers", { reprintStaleWithRota })

/** Everything that changed since it was printed, as one zip. */
export const GET = route(
  { writes: true },
  async (request: Request, { params }: { params: Promise<{ eventId: string }> }) => {
    const { eventId } = await params
    return answerWith(request, (actor, when) => reprint(actor, eventId, when))
  },
)
