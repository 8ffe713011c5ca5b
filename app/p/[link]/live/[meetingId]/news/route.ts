import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { liveNews } from "@/lib/day/run-sheet/queries/live"
import { jsonAnswer } from "@/lib/platform/json-answer"
import { route } from "@/lib/platform/route"
export const GET = route(
  {},
  async (request: Request, { params }: { params: Promise<{ link: string; meetingId: string }> }) => {
    const { link, meetingId } = await params
    const delegate = await delegateByToken(link)
    const news =
      delegate &&
      (await liveNews(delegate, { eventId: delegate.eventId, meetingId }, new URL(request.url).searchParams))
    return jsonAnswer(news, news ? 200 : 404)
  },
)
