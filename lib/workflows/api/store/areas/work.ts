import type { z } from "zod"
import { type CarRequest, requestFormInput } from "@/lib/cars/cars/schema/request"
import { submitRequest, withdrawRequest } from "@/lib/cars/cars/store/ask"
import { requestById } from "@/lib/cars/cars/store/requests"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { fromMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { readInput } from "@/lib/platform/input"
import { carRequests, places, shifts, tasks, trips } from "../../queries/work"
import { carRequestChange, newCarRequest } from "../../schema/work"
import type { Call, Operation } from "../operation"
import { resource } from "../resource"

/** Sends the form of the page. What `change` leaves out stays as in `before`. */
async function submit(
  { actor, now }: Call,
  change: z.output<typeof carRequestChange> & { at: Date },
  before?: CarRequest,
): Promise<Outcome<string>> {
  if (change.toId && change.toName) return refuse({ code: "bad_input", fields: ["toId", "toName"] })
  const { zone } = await officeSettingsOf()
  const { at, arrive = before?.arrive, backAt = before?.backAt ? fromMinutes(before.backAt) : null } = change
  const twoWays = before?.shape === "WAIT" ? "WAIT" : "RETURN"
  const input = readInput(requestFormInput, {
    ...before,
    shape: backAt ? twoWays : "ONE_WAY",
    ...change,
    requestId: before?.id,
    meetingId: "",
    payer: before?.payerIsOpen ? "usual" : before?.payer ? `${before.payer.kind}:${before.payer.id}` : "",
    day: dayOf(at, zone),
    time: timeOf(at, zone),
    timeIs: arrive ? "arrive" : "leave",
    backDay: backAt ? dayOf(backAt, zone) : "",
    backTime: backAt ? timeOf(backAt, zone) : "",
  })
  const sent = input.ok ? await submitRequest(actor, input.value, now) : input
  return sent.ok ? accept(sent.value.requestId) : sent
}

const carRequest = resource(carRequests)

export const workOperations: readonly Operation[] = [
  ...resource(tasks).reads,
  ...resource(shifts).reads,
  ...resource(places).reads,
  ...resource(trips).reads,
  ...carRequest.reads,
  carRequest.create(
    {
      summary: "Ask for a car",
      description: "It needs riders or a group. It is WAITING where the office wants it approved.",
    },
    newCarRequest,
    (call, body) => submit(call, body),
  ),
  carRequest.update({ summary: "Change a request for a car" }, carRequestChange, async (call, change, { at }) => {
    const before = await requestById(db(), call.id)
    return before
      ? submit(call, { ...change, at: change.at ?? new Date(at) }, before)
      : refuse({ code: "no_such_car_request" })
  }),
  carRequest.remove("cancel", { summary: "Cancel a request for a car" }, ({ actor, id, now }, { revision }) =>
    withdrawRequest(actor, { requestId: id, revision }, now),
  ),
]
