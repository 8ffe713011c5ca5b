import { THE_PROGRAM } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { readInput } from "@/lib/platform/input"
import { jsonAnswer } from "@/lib/platform/json-answer"
import { route } from "@/lib/platform/route"
import { editPlanAs } from "@/lib/workflows/editing/store/edit-plan"
import { doorNameInput } from "@/lib/workflows/placeholders/schema"
import { giveNameAtDoor } from "@/lib/workflows/placeholders/store/give-name"
import { deviceToken } from "../device-cookie"

/** Takes the name of somebody who arrives for a unit's place. */
export const POST = route({ writes: true, bytes: 1_000 }, async (request: Request) => {
  const token = deviceToken(request)
  if (token === "") return jsonAnswer({ code: "device_unpaired" }, 401)
  const input = readInput(doorNameInput, await request.json().catch(() => null))
  if (!input.ok) return jsonAnswer(input.refusal, 400)
  const named = await editPlanAs(THE_PROGRAM, () => giveNameAtDoor(token, input.value, clock.now()))
  if (named.ok) return jsonAnswer({})
  return jsonAnswer(named.refusal, ["device_unpaired", "device_ended"].includes(named.refusal.code) ? 401 : 409)
})
