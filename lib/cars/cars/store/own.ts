import type { Actor, LinkHolder } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { meetingAtGoal } from "../queries/meetings"
import { carsInUse } from "../queries/own"
import { usualPayer } from "../queries/usual-payer"
import { payerOf } from "../rules/form"
import { mayLeaveRide } from "../rules/rides"
import { type CarRequest, type JourneyFields, MOST_OWN_REQUESTS } from "../schema/request"
import { isAskedAlready, journeyFor } from "./ask"
import { lockCars } from "./lock"
import { cancelRequest, changeRequest, makeRequest, requestById } from "./requests"

/** Somebody who has opened a link of their own. */
export type LinkedRider = LinkHolder & { readonly personId: string }

/** A person asks for a car for themselves. Asking twice for the same makes one request. */
export const askOwnCar = (rider: LinkedRider, fields: JourneyFields, now: Date) =>
  inTransaction<Outcome<"asked">>(async (tx) => {
    await lockCars(tx)
    if (!(await carsInUse(tx))) return refuse({ code: "not_allowed" })
    const journey = await journeyFor(tx, rider, fields)
    if (!journey.ok) return journey
    if (journey.value.at < toMinutes(now)) return refuse({ code: "car_time_past", input: "time" })
    const { personId } = rider
    const wish = {
      ...journey.value,
      riderIds: [personId],
      groupName: "",
      payer: await usualPayer(tx, [personId], journey.value.at),
      payerIsOpen: true,
    } as const
    if (await isAskedAlready(tx, wish)) return accept("asked")
    const open = { originKind: "link", at: { gt: now }, riders: { some: { personId } } }
    if ((await tx.carRequest.count({ where: open })) >= MOST_OWN_REQUESTS)
      return refuse({ code: "too_many_records", most: MOST_OWN_REQUESTS })
    const meeting = await meetingAtGoal(tx, personId, wish)
    const made = await makeRequest(tx, rider, { ...wish, ...meeting, originKind: "link" }, now)
    return made.ok ? accept("asked") : made
  })

/** A person no longer needs a car that the office's pages or their own link asked for. Those who ride with them keep it. */
export const leaveOwnRide = (rider: LinkedRider, { requestId }: { requestId: string }, now: Date) =>
  inTransaction<Outcome<"withdrawn">>(async (tx) => {
    await lockCars(tx)
    const request = await requestById(tx, requestId)
    if (!request?.riderIds.includes(rider.personId) || !mayLeaveRide(request, toMinutes(now)))
      return refuse({ code: "no_such_car_request" })
    const left = await withoutRider(tx, rider, request, { personId: rider.personId, untold: [rider.personId] }, now)
    return left.ok ? accept("withdrawn") : left
  })

/** Takes a rider off a request, or puts a substitute in their place. A request that is left without riders is cancelled. */
export function withoutRider(
  tx: Tx,
  actor: Actor,
  request: CarRequest,
  { personId, substituteId, untold }: { personId: string; substituteId?: string; untold?: readonly string[] },
  now: Date,
): Promise<Outcome<{ toCall: string[] }>> {
  const requestId = request.id
  const riderIds = request.riderIds.flatMap((id) => (id === personId ? (substituteId ?? []) : id))
  if (riderIds.length + request.groupCount === 0) return cancelRequest(tx, actor, { requestId, untold }, now)
  const payer = request.payer?.id === personId ? (payerOf("rider", riderIds) ?? null) : request.payer
  return changeRequest(tx, actor, { requestId, riderIds, payer, untold }, now)
}
