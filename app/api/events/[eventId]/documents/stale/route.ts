import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"
import { reprintStaleWithTasks } from "@/lib/session/tasks/store/card-papers"
import { answerWith } from "../answer"

const reprint = runAside("lib/session/tasks/store/card-papers", { reprintStaleWithTasks })

/** Everything that changed since it was printed, as one zip. */
export const GET = route(
  { writes: true },
  async (request: Request, { params }: { params: Promise<{ eventId: string }> }) => {
    const { eventId } = await params
    return answerWith(request, (actor, when) => reprint(actor, eventId, when))
  },
)
