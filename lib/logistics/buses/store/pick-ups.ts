import type { ServedRequest } from "@/lib/cars/cars/queries/requests"
import { hasLeft } from "@/lib/cars/cars/rules/rides"
import { placeNamed } from "@/lib/cars/cars/store/places"
import { cancelRequest, changeRequest, makeRequest } from "@/lib/cars/cars/store/requests"
import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import type { Participant } from "@/lib/core/people/schema"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { busesOf } from "../queries/buses"
import { pickUpRequests } from "../queries/page-data"
import { groupArrivals, pickUpsOf } from "../rules/pick-ups"
import { type Arrival, PICK_UP_ORIGIN, type PickUp } from "../schema/arrival"
import type { ToCall } from "./write"

/** How many a pick-up takes while the office has no vehicle. */
const USUAL_SEATS = 4

type Syncing = Omit<Writing, "actor"> & { readonly actor: Actor }

/** Makes or changes the request of one pick-up. Its purpose is read by the office's dispatcher, in the office's language. */
async function writeRequest(
  { tx, actor, event, now }: Syncing,
  { key, station, destination, at, heads, arrivals }: PickUp,
  participants: readonly Participant[],
  request?: ServedRequest,
): Promise<Outcome<ToCall>> {
  const from = await placeNamed(tx, actor, station)
  if (!from.ok) return from
  const to = await placeNamed(tx, actor, destination)
  if (!to.ok) return to
  const t = wordsFor(officeLocale(), "buses")
  const riderIds = arrivals.flatMap(({ participationId }) => listedAs(participants, participationId)?.personId ?? [])
  const services = listed([...new Set(arrivals.flatMap(({ service }) => service || []))], officeLocale())
  const groupCount = heads - riderIds.length
  const wish = {
    at,
    riderIds,
    groupCount,
    fromId: from.value.placeId,
    toId: to.value.placeId,
    groupName: groupCount > 0 ? t("arrivals.along") : "",
    purpose: t("arrivals.purpose", { event: event.shortTitle, services }).trim().slice(0, 100),
    payer: { kind: "event", id: event.id },
  } as const
  if (request) return changeRequest(tx, actor, { ...wish, requestId: request.id }, now)
  const made = await makeRequest(tx, actor, { ...wish, originKind: PICK_UP_ORIGIN, originKey: key }, now)
  return made.ok ? accept({ toCall: [] }) : made
}

/**
 * Brings the dispatcher's requests for these pick-ups up to date with the stored arrivals. One whose car has left stays as it is, and
 * its driver has to be called. Refuses as the requests do.
 */
export async function syncPickUps(writing: Syncing, keys: readonly string[]): Promise<Outcome<ToCall>> {
  const { tx, actor, event, now } = writing
  const touched = [...new Set(keys)].filter((key) => key !== "")
  const toCall: string[] = []
  if (touched.length === 0) return accept({ toCall })
  const { buses, context } = await busesOf(event, tx)
  const pickUps = pickUpsOf(buses.arrivals)
  const requests = await pickUpRequests(event.id, tx)
  for (const key of touched) {
    const request = requests.get(key)
    const pickUp = pickUps.find((other) => other.key === key)
    toCall.push(
      ...(request?.rides ?? []).filter(({ state }) => state === "UNDER_WAY").map(({ driverName }) => driverName),
    )
    if (hasLeft(request) || (pickUp && pickUp.at <= toMinutes(now))) continue
    const written = pickUp
      ? await writeRequest(writing, pickUp, context.participants, request)
      : request && (await cancelRequest(tx, actor, { requestId: request.id }, now))
    if (written && !written.ok) return written
    toCall.push(...(written?.value.toCall ?? []))
  }
  return accept({ toCall })
}

/** Puts `loose` into pick-ups beside the others, stores that, and lets the requests follow. Each of them needs a destination. */
export async function regroup(
  writing: Writing,
  all: readonly Arrival[],
  loose: readonly Arrival[],
): Promise<Outcome<ToCall>> {
  const { tx, event, now } = writing
  const requests = await pickUpRequests(event.id, tx)
  const { _max: largest } = await tx.vehicle.aggregate({ where: { retired: false }, _max: { seats: true } })
  const ids = new Set(loose.map(({ participationId }) => participationId))
  const isOpen = (key: string): boolean =>
    !hasLeft(requests.get(key)) && (requests.get(key)?.at ?? Infinity) > toMinutes(now)
  const grouped = groupArrivals(
    all.filter(({ participationId }) => !ids.has(participationId)),
    loose,
    { seats: largest.seats ?? USUAL_SEATS, isOpen, newKey: () => `${event.id} ${newId()}` },
  )
  for (const { participationId, pickUpKey, destination } of grouped)
    await tx.arrival.update({ where: { participationId }, data: { pickUpKey, destination } })
  return syncPickUps(
    writing,
    [...loose, ...grouped].map(({ pickUpKey }) => pickUpKey),
  )
}

/** Takes these people out of their pick-ups. Their arrivals stay, for the case that they come after all. */
export async function withdrawArrivals(writing: Writing, ids: readonly string[]): Promise<Outcome<null>> {
  const { tx, actor, event } = writing
  const where = { participationId: { in: [...ids] }, participation: { eventId: event.id }, pickUpKey: { not: "" } }
  const sent = await tx.arrival.findMany({ where })
  if (sent.length === 0) return accept(null)
  await tx.arrival.updateMany({ where, data: { pickUpKey: "" } })
  const subject = { kind: "arrival", id: event.id, title: event.shortTitle }
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "arrival.withdraw",
    subject,
    after: { people: sent.length },
  })
  const synced = await syncPickUps(
    writing,
    sent.map(({ pickUpKey }) => pickUpKey),
  )
  return synced.ok ? accept(null) : synced
}
