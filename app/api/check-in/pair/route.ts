import { pairInput } from "@/lib/day/attendance/schema/inputs"
import { pairDevice } from "@/lib/day/attendance/store/devices"
import { clock } from "@/lib/platform/clock"
import { readInput } from "@/lib/platform/input"
import { jsonAnswer } from "@/lib/platform/json-answer"
import { route } from "@/lib/platform/route"
import { deviceCookie, deviceToken } from "../device-cookie"

/** Makes this browser a device at a door. */
export const POST = route({ writes: true, bytes: 1_000 }, async (request: Request) => {
  const input = readInput(pairInput, await request.json().catch(() => null))
  if (!input.ok) return jsonAnswer(input.refusal, 400)
  const paired = await pairDevice(input.value.code, deviceToken(request), clock.now())
  return paired.ok
    ? Response.json(null, { headers: { "Set-Cookie": deviceCookie(paired.value.token) } })
    : jsonAnswer(paired.refusal, 401)
})
