import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { minutesFileAsk } from "@/lib/follow-up/minutes/schema/minutes"
import { printMinutes } from "@/lib/follow-up/minutes/store/files"
import { route } from "@/lib/platform/route"

export const GET = route(
  { writes: true },
  async (request: Request, { params }: { params: Promise<{ meetingId: string }> }) => {
    const ask = minutesFileAsk.safeParse({
      ...Object.fromEntries(new URL(request.url).searchParams),
      ...(await params),
    })
    return answerWith(request, ask.success ? (actor, when) => printMinutes(actor, ask.data, when) : null)
  },
)
