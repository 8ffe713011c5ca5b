import { db } from "@/lib/platform/db"

const id = (n: number): string => `00000000-0000-7000-8000-${String(4200 + n).padStart(12, "0")}`

/** A base, a town and an unused place; a car with its driver; one request that has no car. Nobody is named as dispatcher. */
export const CARS = {
  baseId: id(1),
  townId: id(2),
  unusedId: id(3),
  vehicleId: id(4),
  driverId: id(5),
  requestId: id(6),
}

export async function makeCarsWorld(): Promise<void> {
  const { baseId, townId, unusedId, vehicleId, driverId, requestId } = CARS
  const places = { 停车场: baseId, 东山镇: townId, 西河镇: unusedId }
  await db().place.createMany({ data: Object.entries(places).map(([name, placeId]) => ({ id: placeId, name })) })
  await db().placeDistance.createMany({
    data: [
      { fromId: baseId, toId: townId, minutes: 30, metres: 20_000 },
      { fromId: townId, toId: baseId, minutes: 30, metres: 20_000 },
    ],
  })
  await db().carRule.create({ data: { id: "office", baseId } })
  await db().driver.create({ data: { id: driverId, licence: "C1", person: { create: { name: "司机甲" } } } })
  await db().vehicle.create({
    data: { id: vehicleId, name: "9号车", kind: "SEDAN", seats: 4, licence: "C1", driverId },
  })
  const asked = {
    askedById: "system",
    askedByName: "system",
    createdAt: new Date(),
    originKind: "form",
    state: "APPROVED",
  }
  const journey = { fromId: baseId, toId: townId, shape: "ONE_WAY", at: new Date(Date.now() + 86_400_000) }
  await db().carRequest.create({ data: { id: requestId, groupName: "调研组", groupCount: 2, ...journey, ...asked } })
}
