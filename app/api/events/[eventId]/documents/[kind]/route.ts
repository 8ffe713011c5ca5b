import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocumentWithTasks } from "@/lib/session/tasks/store/card-papers"
import { answerWith } from "../answer"

const print = runAside("lib/session/tasks/store/card-papers", { printDocumentWithTasks })

/** One document of an event. See documentInput for what can be asked. */
export const GET = route(
  { writes: true },
  async (request: Request, { params }: { params: Promise<{ eventId: string; kind: string }> }) => {
    const { eventId, kind } = await params
    const input = documentInput.safeParse({ ...Object.fromEntries(new URL(request.url).searchParams), kind })
    return answerWith(request, input.success ? (actor, when) => print(actor, eventId, input.data, when) : null)
  },
)
