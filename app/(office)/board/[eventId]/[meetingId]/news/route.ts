import { boardNews } from "@/lib/day/attendance/queries/board"
import { feedCursor, type MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import { currentActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { readInput } from "@/lib/platform/input"
import { jsonAnswer } from "@/lib/platform/json-answer"
import { route } from "@/lib/platform/route"

/** What is new for a board. Not below /api: asking here keeps the session of a board on a wall from ending. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<MeetingInEvent> }) => {
  const actor = await currentActor()
  if (!actor) return new Response(null, { status: 401 })
  const cursor = readInput(feedCursor, Object.fromEntries(new URL(request.url).searchParams))
  if (!cursor.ok) return jsonAnswer(cursor.refusal, 400)
  const news = await boardNews(actor, await params, cursor.value, clock.now())
  return jsonAnswer(news, news ? 200 : 404)
})
