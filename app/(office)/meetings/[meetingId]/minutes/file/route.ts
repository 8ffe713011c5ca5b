import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { minutesFileInput } from "@/lib/follow-up/minutes/schema/minutes"
import { printMinutes } from "@/lib/follow-up/minutes/store/files"
import { route } from "@/lib/platform/route"

export const GET = route(
  { writes: true },
  async (request: Request, { params }: { params: Promise<{ meetingId: string }> }) => {
    const input = minutesFileInput.safeParse({
      ...Object.fromEntries(new URL(request.url).searchParams),
      ...(await params),
    })
    return answerWith(request, input.success ? (actor, when) => printMinutes(actor, input.data, when) : null)
  },
)
