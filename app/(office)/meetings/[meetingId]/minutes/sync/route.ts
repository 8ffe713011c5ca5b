import { syncInput } from "@/lib/follow-up/minutes/schema/text"
import { syncMinutes } from "@/lib/follow-up/minutes/store/text"
import { currentActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { readInput } from "@/lib/platform/input"
import { jsonAnswer } from "@/lib/platform/json-answer"
import { route } from "@/lib/platform/route"

/** Several items of the greatest length, each as it was and as it is (bytes). */
const LARGEST = 4_000_000

/** Takes typing, and answers with that of others. It is no action, because a page must be able to send again, also after an upgrade. */
export const POST = route(
  { writes: true, signedIn: true, bytes: LARGEST },
  async (request: Request, { params }: { params: Promise<{ meetingId: string }> }) => {
    const actor = await currentActor()
    if (!actor) return new Response(null, { status: 401 })
    const input = readInput(syncInput, await request.json().catch(() => null))
    if (!input.ok) return jsonAnswer(input, 400)
    return jsonAnswer(await syncMinutes(actor, (await params).meetingId, input.value, clock.now()))
  },
)
