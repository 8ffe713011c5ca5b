import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import { liveNews } from "@/lib/day/run-sheet/queries/live"
import { pressesInput } from "@/lib/day/run-sheet/schema"
import { MOST_PRESSES } from "@/lib/day/run-sheet/schema/choices"
import { currentActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { readInput } from "@/lib/platform/input"
import { jsonAnswer } from "@/lib/platform/json-answer"
import { route } from "@/lib/platform/route"
import { pressSteps } from "@/lib/workflows/proceedings/store"

type Context = { params: Promise<MeetingInEvent> }

/** What is new in a running meeting. Not below /api: asking here keeps the session from ending. */
export const GET = route({}, async (request: Request, { params }: Context) => {
  const actor = await currentActor()
  if (!actor) return new Response(null, { status: 401 })
  const news = await liveNews(actor, await params, new URL(request.url).searchParams)
  return jsonAnswer(news, news ? 200 : 404)
})

/** The same after the presses of a device. It is no action, because a device must be able to give up waiting and send again. */
export const POST = route(
  { writes: true, signedIn: true, bytes: MOST_PRESSES * 300 },
  async (request: Request, { params }: Context) => {
    const actor = await currentActor()
    if (!actor) return new Response(null, { status: 401 })
    const input = readInput(pressesInput, await request.json().catch(() => null))
    if (!input.ok) {
      const known = await liveNews(actor, await params)
      return known ? jsonAnswer(input.refusal, 400) : jsonAnswer({ code: "no_such_meeting" }, 404)
    }
    const pressed = await pressSteps(actor, await params, input.value.presses, clock.now())
    if (!pressed.ok) return jsonAnswer(pressed.refusal, pressed.refusal.code === "no_such_meeting" ? 404 : 403)
    const news = await liveNews(actor, await params, new URL(request.url).searchParams)
    return jsonAnswer(news && { ...news, ...pressed.value })
  },
)
