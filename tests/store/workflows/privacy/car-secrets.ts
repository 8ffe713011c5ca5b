import { PRIVATE_ORIGIN } from "@/lib/cars/cars/schema/request"
import { db } from "@/lib/platform/db"
import { later } from "../late-change/desk"

type Secrets = Readonly<
  Record<
    "driverPhone" | "rider" | "purpose" | "askedRider" | "askedPurpose" | "street" | "typedPlace",
    { text: string }
  >
>

/** A trip that fetches a veteran, a form's request for another, and a request to a typed place that waits for the approver. Returns the trip's id. */
export async function carsWithSecrets(approverId: string, secrets: Secrets): Promise<{ tripId: string }> {
  const placeId = async (name: string, kind = {}) => (await db().place.create({ data: { name, ...kind } })).id
  const baseId = await placeId("机关")
  const home = await placeId(secrets.street.text, { home: true })
  const typed = await placeId(secrets.typedPlace.text, { unlisted: true })
  await db().carRule.create({ data: { id: "office", baseId, approverId } })
  const person = { create: { name: "司机甲", phone: secrets.driverPhone.text } }
  const { id: driverId } = await db().driver.create({ data: { licence: "C1", person } })
  const { id: vehicleId } = await db().vehicle.create({
    data: { name: "1号车", kind: "SEDAN", seats: 4, licence: "C1", driverId },
  })
  const asked = { shape: "ONE_WAY", at: later(120), askedById: "system", askedByName: "system", createdAt: later(0) }
  await db().carRequest.create({
    data: {
      ...asked,
      fromId: baseId,
      toId: typed,
      groupName: "调研组",
      groupCount: 2,
      originKind: "form",
      state: "WAITING",
    },
  })
  const roll = await db().body.findFirstOrThrow({ where: { roll: { isNot: null } } })
  const veteran = { create: { name: secrets.askedRider.text, memberships: { create: { bodyId: roll.id } } } }
  await db().carRequest.create({
    data: {
      ...asked,
      fromId: baseId,
      toId: await placeId("县医院"),
      purpose: secrets.askedPurpose.text,
      riders: { create: { position: 0, person: veteran } },
      originKind: "form",
      state: "WAITING",
    },
  })
  const riders = { create: { position: 0, person: { create: { name: secrets.rider.text } } } }
  const ride = { fromId: home, toId: baseId, purpose: secrets.purpose.text, originKind: PRIVATE_ORIGIN, riders }
  const { id: requestId } = await db().carRequest.create({ data: { ...asked, ...ride, state: "APPROVED" } })
  const stops = [
    { position: 0, requestId, leg: "OUT", kind: "PICK_UP", placeId: home, at: later(120) },
    { position: 1, requestId, leg: "OUT", kind: "DROP_OFF", placeId: baseId, at: later(140) },
  ]
  const drive = { startsAt: later(100), endsAt: later(140), metres: 8000, state: "PLANNED", stops: { create: stops } }
  return { tripId: (await db().trip.create({ data: { year: 2027, number: 1, vehicleId, driverId, ...drive } })).id }
}
