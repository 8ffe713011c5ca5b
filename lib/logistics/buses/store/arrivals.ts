import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { instantOfField, timeOf } from "@/lib/kernel/zoned"
import { unitReply } from "@/lib/session/unit-receipts/schema"
import { pickUpRequests } from "../queries/page-data"
import { onSameService, unsent, withoutLostKeys } from "../rules/pick-ups"
import { DAYS_AHEAD, isAroundEvent, isAtNight } from "../rules/read-arrival"
import type { Arrival } from "../schema/arrival"
import type {
  delayArrivalInput,
  removeArrivalInput,
  saveArrivalInput,
  sendPickUpsInput,
  takeReceiptsInput,
} from "../schema/inputs"
import { regroup, syncPickUps } from "./pick-ups"
import { inBuses } from "./write"

async function writeArrival({ tx }: Writing, { participationId, due, at: _, ...arrival }: Arrival): Promise<void> {
  const data = { ...arrival, dueAt: fromMinutes(due) }
  await tx.arrival.upsert({ where: { participationId }, create: { ...data, participationId }, update: data })
}

const audit = (
  { tx, actor, event }: Writing,
  action: string,
  after: Record<string, string | number | boolean>,
  person?: { id: string; name: string },
) =>
  writeAudit(tx, actor, {
    eventId: event.id,
    action,
    after,
    subject: person
      ? { kind: "participation", id: person.id, title: person.name }
      : { kind: "arrival", id: event.id, title: event.shortTitle },
  })

/**
 * Enters or corrects an arrival. A pick-up that the dispatcher has follows it. Refusals: no_such_person, bad_time,
 * arrival_outside_event, arrival_at_night, arrival_needs_station, and those of the requests.
 */
export const saveArrival = (
  actor: UserActor,
  { eventId, participationId, ...input }: z.output<typeof saveArrivalInput>,
  now: Date,
) =>
  inBuses(actor, eventId, now, async (writing, { buses, context }) => {
    const { tx, event } = writing
    const person = listedAs(context.participants, participationId)
    if (!person) return refuse({ code: "no_such_person", input: "participationId" })
    const before = buses.arrivals.find((other) => other.participationId === participationId)
    const instant = instantOfField(input.due, event.zone)
    if (!instant) return refuse({ code: "bad_time", input: "due" })
    const due = toMinutes(instant)
    if (!isAroundEvent(due, event)) return refuse({ code: "arrival_outside_event", input: "due", days: DAYS_AHEAD })
    if (isAtNight(due, event.zone) && !input.atNight && due !== before?.due)
      return refuse({ code: "arrival_at_night", input: "due", time: timeOf(instant, event.zone) })
    if (input.fetched && input.station === "") return refuse({ code: "arrival_needs_station", input: "station" })
    const reply = await tx.unitReply.findUnique({ where: { participationId } })
    const lateMinutes = before?.due === due ? before.lateMinutes : 0
    const pickUpKey = (input.fetched && before?.pickUpKey) || ""
    const arrival = {
      ...pick(input, ["station", "along", "fetched"]),
      participationId,
      due,
      lateMinutes,
      pickUpKey,
      at: due + lateMinutes,
      service: input.service.normalize("NFKC").toUpperCase(),
      destination: input.destination || (pickUpKey && (buses.hotels.get(participationId) ?? before?.destination)) || "",
      receiptText: reply ? unitReply.parse(reply.content).arrival : "",
    }
    await writeArrival(writing, arrival)
    await audit(writing, "arrival.save", { time: instant.toISOString(), _unlisted: true }, person)
    return pickUpKey ? regroup(writing, buses.arrivals, [arrival]) : syncPickUps(writing, [before?.pickUpKey ?? ""])
  })

/** Refuses changed_meanwhile. */
export const removeArrival = (
  actor: UserActor,
  { eventId, participationId }: z.output<typeof removeArrivalInput>,
  now: Date,
) =>
  inBuses(actor, eventId, now, async (writing, { buses, context }) => {
    const arrival = buses.arrivals.find((other) => other.participationId === participationId)
    if (!arrival) return refuse({ code: "changed_meanwhile" })
    await writing.tx.arrival.delete({ where: { participationId } })
    await audit(writing, "arrival.delete", {}, listedAs(context.participants, participationId))
    return syncPickUps(writing, [arrival.pickUpKey])
  })

/** Enters the arrivals of all receipts that leave no doubt. The others stay on the page. Refuses no_receipt_readable. */
export const takeReceipts = (actor: UserActor, { eventId, station }: z.output<typeof takeReceiptsInput>, now: Date) =>
  inBuses(actor, eventId, now, async (writing, { buses }) => {
    const taken = buses.receipts().flatMap(({ due, doubt, text, ...receipt }): Arrival[] => {
      const before = buses.arrivals.find(({ participationId }) => participationId === receipt.participationId)
      if (due === null || (doubt !== null && (doubt !== "no_station" || station === ""))) return []
      const { destination = "", fetched = true, pickUpKey = "" } = before ?? {}
      return [
        {
          ...receipt,
          due,
          destination,
          fetched,
          pickUpKey,
          at: due,
          lateMinutes: 0,
          station: receipt.station || station,
          receiptText: text,
        },
      ]
    })
    if (taken.length === 0) return refuse({ code: "no_receipt_readable" })
    for (const arrival of taken) await writeArrival(writing, arrival)
    await audit(writing, "arrival.import", { people: taken.length })
    return regroup(
      writing,
      buses.arrivals,
      taken.filter(({ pickUpKey }) => pickUpKey !== ""),
    )
  })

/**
 * Groups the arrivals that the dispatcher does not have into pick-ups, and asks for a car for each. A pick-up whose request is gone, as
 * in an event that was read from a file, is asked for again. Refusals: nothing_to_send, pick_up_needs_destination, and those of the requests.
 */
export const sendPickUps = (actor: UserActor, { eventId, destination }: z.output<typeof sendPickUpsInput>, now: Date) =>
  inBuses(actor, eventId, now, async (writing, { buses, context }) => {
    const requests = await pickUpRequests(eventId, writing.tx)
    const arrivals = withoutLostKeys(buses.arrivals, requests, toMinutes(now))
    const loose = unsent(arrivals, context, toMinutes(now)).map((arrival) => ({
      ...arrival,
      destination: arrival.destination || buses.hotels.get(arrival.participationId) || destination,
    }))
    if (loose.length === 0) return refuse({ code: "nothing_to_send" })
    const count = loose.filter((arrival) => arrival.destination === "").length
    if (count > 0) return refuse({ code: "pick_up_needs_destination", input: "destination", count })
    await audit(writing, "arrival.send", { people: loose.length })
    return regroup(writing, arrivals, loose)
  })

/** 晚点: everybody on the train arrives so much later than its timetable says, and their pick-ups move. Refuses changed_meanwhile. */
export const delayArrival = (
  actor: UserActor,
  { eventId, participationId, lateMinutes }: z.output<typeof delayArrivalInput>,
  now: Date,
) =>
  inBuses(actor, eventId, now, async (writing, { buses }) => {
    const arrival = buses.arrivals.find((other) => other.participationId === participationId)
    if (!arrival) return refuse({ code: "changed_meanwhile" })
    const late = onSameService(buses.arrivals, arrival).map((other) => ({
      ...other,
      lateMinutes,
      at: other.due + lateMinutes,
    }))
    for (const other of late) await writeArrival(writing, other)
    await audit(writing, "arrival.delay", { people: late.length, minutes: lateMinutes })
    return regroup(
      writing,
      buses.arrivals,
      late.filter(({ pickUpKey }) => pickUpKey !== ""),
    )
  })
