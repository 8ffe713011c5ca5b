import { screenByToken } from "@/lib/integration/screens/queries/screens"
import { clock } from "@/lib/platform/clock"
import { route } from "@/lib/platform/route"
import { cardsPage } from "./cards-page"
import { lobbyHtml } from "./lobby-page"

/** A lobby's day, or the list of a room's name cards. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ token: string }> }) => {
  const { token } = await params
  const screen = (await screenByToken(token, "lobby")) ?? (await screenByToken(token, "nameCards"))
  const search = new URL(request.url).searchParams
  if (screen?.roomId) return cardsPage(token, { name: screen.name, roomId: screen.roomId }, search)
  return lobbyHtml(screen, Number(search.get("page")), clock.now())
})
