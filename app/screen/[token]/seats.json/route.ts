import { fromMinutes } from "@/lib/kernel/interval"
import { baseUrl } from "@/lib/platform/base-url"
import { currentLocale } from "@/lib/platform/i18n"
import { route } from "@/lib/platform/route"
import { cardLookInput } from "@/lib/integration/screens/schema"
import { listedCards, readCardsInput } from "../cards"

/** All seats with the addresses of their pictures, for the base station of a room's name cards. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ token: string }> }) => {
  const { token } = await params
  const read = await readCardsInput(token, request, cardLookInput)
  if (read instanceof Response) return read
  const { meeting, seats } = await listedCards(token, read.roomId, read.ask, await currentLocale())
  return Response.json(
    {
      meeting: meeting && {
        id: meeting.id,
        title: meeting.title,
        startsAt: fromMinutes(meeting.from),
        endsAt: fromMinutes(meeting.to),
      },
      seats: seats.map(({ path, ...seat }) => ({ ...seat, picture: baseUrl() + path })),
    },
    { headers: { "Cache-Control": "private, no-store" } },
  )
})
