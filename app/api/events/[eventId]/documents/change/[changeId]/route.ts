import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"
import { printChange } from "@/lib/workflows/late-change/store/papers"
import { answerWith } from "../../answer"

const print = runAside("lib/workflows/late-change/store/papers", { printChange })

/** The papers of one late change, as one PDF. */
export const GET = route(
  { writes: true },
  async (request: Request, { params }: { params: Promise<{ eventId: string; changeId: string }> }) => {
    const input = await params
    return answerWith(request, (actor, when) => print(actor, input, when))
  },
)
