import { currentActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { jsonAnswer } from "@/lib/platform/json-answer"
import { route } from "@/lib/platform/route"
import { commandNews } from "@/lib/workflows/command-board/queries/board"
export const GET = route({}, async (_: Request, { params }: { params: Promise<{ eventId: string }> }) => {
  const actor = await currentActor()
  if (!actor) return new Response(null, { status: 401 })
  const news = await commandNews(actor, (await params).eventId, clock.now())
  return jsonAnswer(news, news ? 200 : 404)
})
