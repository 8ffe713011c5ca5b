import { writeAudit } from "@/lib/core/audit/store"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { carRuleOf } from "../queries/rule"
import { type DistanceInput, MOST_PLACES, type PlaceInput, placeInput } from "../schema/fleet"
import { lockCars } from "./lock"

// These run in the caller's transaction, who has checked the right.

/** Sets the drive between two places, in both directions. Refusals: no_such_place, car_same_place. */
export async function saveDistance(
  tx: Tx,
  actor: Actor,
  { fromId, toId, minutes, kilometres }: DistanceInput,
): Promise<Outcome<null>> {
  await lockCars(tx)
  if (fromId === toId) return refuse({ code: "car_same_place", input: "toId" })
  const places = await tx.place.findMany({ where: { id: { in: [fromId, toId] } } })
  if (places.length < 2) return refuse({ code: "no_such_place" })
  const both = [
    { fromId, toId },
    { fromId: toId, toId: fromId },
  ]
  const metres = Math.round(kilometres * 1000)
  await tx.placeDistance.deleteMany({ where: { OR: both } })
  await tx.placeDistance.createMany({ data: both.map((ends) => ({ ...ends, minutes, metres })) })
  const subject = { kind: "place", id: fromId, title: places.map(({ name }) => name).join(" – ") }
  await writeAudit(tx, actor, { action: "place.distance", subject, after: { minutes, kilometres, _unlisted: true } })
  return accept(null)
}

/**
 * Adds or changes a place, and with `minutes` its drive from the base. Refusals: no_such_place, place_known, place_of_venue_known,
 * no_such_venue, place_drive_half, car_base_missing, too_many_records.
 */
export async function savePlace(
  tx: Tx,
  actor: Actor,
  input: PlaceInput & { keptColumns?: KeptColumns },
): Promise<Outcome<{ placeId: string }>> {
  await lockCars(tx)
  const { placeId, minutes, kilometres, venueId, ...details } = input
  const before = await tx.place.findUnique({ where: { id: placeId } })
  if (placeId && !before) return refuse({ code: "no_such_place" })
  if (!before && (await tx.place.count()) >= MOST_PLACES) return refuse({ code: "too_many_records", most: MOST_PLACES })
  const names = [details.name, ...details.otherNames]
  const others = { id: { not: placeId } }
  const twin = await tx.place.findFirst({
    where: { ...others, OR: [{ name: { in: names } }, { otherNames: { hasSome: names } }] },
  })
  if (twin) return refuse({ code: "place_known", name: twin.name, input: "name" })
  if (venueId && (await tx.venue.count({ where: { id: venueId } })) === 0) return refuse({ code: "no_such_venue" })
  const ofVenue = venueId && (await tx.place.findFirst({ where: { ...others, venueId } }))
  if (ofVenue) return refuse({ code: "place_of_venue_known", name: ofVenue.name, input: "venueId" })
  if ((minutes === undefined) !== (kilometres === undefined))
    return refuse({ code: "place_drive_half", input: minutes === undefined ? "minutes" : "kilometres" })
  const { baseId } = await carRuleOf(tx)
  if (minutes !== undefined && !baseId) return refuse({ code: "car_base_missing" })
  const data = { ...details, venueId: venueId || null }
  const row = before ? await tx.place.update({ where: { id: placeId }, data }) : await tx.place.create({ data })
  await writeAudit(tx, actor, {
    action: "place.save",
    subject: { kind: "place", id: row.id, title: row.name },
    before: before && pick(before, ["name"]),
    after: { name: row.name, _unlisted: true },
  })
  if (baseId && baseId !== row.id && minutes !== undefined && kilometres !== undefined) {
    const saved = await saveDistance(tx, actor, { fromId: baseId, toId: row.id, minutes, kilometres })
    if (!saved.ok) return saved
  }
  return accept({ placeId: row.id })
}

/** The place that has this name or other name. If there is none, one of this kind is made, without travel times. */
export async function placeNamed(
  tx: Tx,
  actor: Actor,
  name: string,
  kind: Partial<Pick<PlaceInput, "home" | "unlisted">> = {},
): Promise<Outcome<{ placeId: string }>> {
  await lockCars(tx)
  const input = placeInput.safeParse({ name, ...kind })
  if (!input.success) return refuse({ code: "no_such_place" })
  const known = await tx.place.findFirst({
    where: { OR: [{ name: input.data.name }, { otherNames: { has: input.data.name } }] },
  })
  return known ? accept({ placeId: known.id }) : savePlace(tx, actor, input.data)
}

/** The place of a venue. It is made if there is none. */
export async function placeOfVenue(tx: Tx, actor: Actor, venueId: string): Promise<Outcome<{ placeId: string }>> {
  await lockCars(tx)
  const venue = await tx.venue.findUnique({ where: { id: venueId }, include: { place: true } })
  if (!venue) return refuse({ code: "no_such_venue" })
  if (venue.place) return accept({ placeId: venue.place.id })
  const place = await placeNamed(tx, actor, venue.name)
  if (place.ok)
    await tx.place.updateMany({ where: { id: place.value.placeId, venueId: null }, data: { venueId, unlisted: false } })
  return place
}
