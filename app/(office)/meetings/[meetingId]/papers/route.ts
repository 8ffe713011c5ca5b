import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"
import { printMeetingPapers } from "@/lib/workflows/small-meetings/store/print"

const print = runAside("lib/workflows/small-meetings/store/print", { printMeetingPapers })

/** Seat chart, name cards and sign-in sheet of a small meeting in one PDF. */
export const GET = route(
  { writes: true },
  async (request: Request, { params }: { params: Promise<{ meetingId: string }> }) => {
    const { meetingId } = await params
    return answerWith(request, (actor, when) => print(actor, meetingId, when))
  },
)
