import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"
import { documentAsk } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { answerWith } from "../answer"

const print = runAside("lib/session/documents/store/print", { printDocument })

/** One document of an event. See documentAsk for what can be asked. */
export const GET = route(
  { writes: true },
  async (request: Request, { params }: { params: Promise<{ eventId: string; kind: string }> }) => {
    const { eventId, kind } = await params
    const ask = documentAsk.safeParse({ ...Object.fromEntries(new URL(request.url).searchParams), kind })
    return answerWith(request, ask.success ? (actor, when) => print(actor, eventId, ask.data, when) : null)
  },
)
