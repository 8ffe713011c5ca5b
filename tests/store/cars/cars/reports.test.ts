// @module-tag long
import { beforeAll, expect, test } from "vitest"
import { getsDriverReports, openReports } from "@/lib/cars/car-accounts/queries/reports"
import { driverDeed } from "@/lib/cars/car-accounts/schema/driver"
import { takeDriverEntry } from "@/lib/cars/car-accounts/store/driver"
import { firstToCall, leadsToCalls } from "@/lib/cars/cars/rules/arrangements"
import { withOutage } from "@/lib/cars/cars/rules/breakdown"
import { warningsOf } from "@/lib/cars/cars/rules/effects"
import { placeRide, withDelay } from "@/lib/cars/cars/rules/moves"
import { offersFor } from "@/lib/cars/cars/rules/offers"
import { unservedOn } from "@/lib/cars/cars/rules/rides"
import type { Draft } from "@/lib/cars/cars/schema/trip"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { at, type CarOffice, carOf } from "@/tests/support/cars/desk"
import { morningOf, rankedOffice } from "@/tests/support/cars/morning"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

let office: CarOffice
beforeAll(async () => {
  office = await rankedOffice()
})

test("a draft that gives a further ride to a reported driver or vehicle meets those reports", async () => {
  const day = "2027-03-16"
  const { ask, read } = morningOf(office, day)
  await ask(0, "1号车")
  await ask(1, null, { time: "15:00" })
  const plan = await read("08:00")
  const [{ id, driverId }] = plan.trips
  const now = at(day, "08:00")
  for (const kind of ["ill", "breakdown", "delay"]) {
    const entry = { nonce: kind, at: now, deed: driverDeed.parse({ kind, tripId: id, note: "" }) }
    accepted(await takeDriverEntry({ id: driverId, name: "贺志刚", linkId: "link" }, entry, now))
  }
  const reports = await openReports(now)
  const met = (draft: Draft): string[] =>
    warningsOf(plan, draft, reports)
      .filter(({ key }) => key === "report.stillGiven")
      .map(({ values }) => String(values.kind))
      .sort()
  const put = (car: string): Draft =>
    accepted(placeRide(plan, unservedOn(plan, day)[0], { vehicleId: carOf(plan, car) }))
  expect(met(put("1号车"))).toEqual(["breakdown", "ill"])
  expect(met(put("2号车"))).toEqual([])
  expect(met(withDelay(plan, id, 10))).toEqual([])
  expect(await getsDriverReports(office.dispatcher)).toBe(true)

  for (const deed of [
    { kind: "out", km: 100 },
    { kind: "in", km: 110, extraFen: 0 },
  ]) {
    const when = at(day, deed.kind === "out" ? "09:00" : "10:00")
    const entry = { nonce: deed.kind, at: when, deed: driverDeed.parse({ ...deed, tripId: id }) }
    accepted(await takeDriverEntry({ id: driverId, name: "贺志刚", linkId: "link" }, entry, when))
  }
  expect((await openReports(now)).map(({ kind }) => kind).sort()).toEqual(["breakdown", "ill"])
})

test("a way out leads to the list of calls if it takes another's car, and not if a car is free", async () => {
  const day = "2027-03-17"
  const { ask, read, span } = morningOf(office, day)
  const key = { requestId: await ask(0, null), leg: "OUT" } as const
  const free = await read()
  expect(leadsToCalls(free, "wayOut", offersFor({ plan: free, day, span }, key).offers[0].draft)).toBe(false)
  for (const nth of [1, 2, 3]) await ask(nth, `${nth}号车`)
  const plan = await read()
  const { draft } = offersFor({ plan, day, span }, key).offers.find(({ takenFrom }) => takenFrom)
  expect(leadsToCalls(plan, "wayOut", draft)).toBe(true)
})

test("a car that is found later for a ride that was broken off leads to the calls, its driver and rider first", async () => {
  const day = "2027-03-18"
  const { ask, read, carry, span } = morningOf(office, day)
  const requestId = await ask(0, "1号车", { toId: office.places.get("西河镇") })
  const placeId = office.places.get("开发区")
  const first = await read("09:15", [placeId])
  const broken = { subjectId: carOf(first, "1号车"), from: first.now, to: first.now + 200, reason: "" }
  accepted(await carry(first, withOutage(first, broken, placeId)))
  const plan = await read("09:16")
  const [{ draft }] = offersFor({ plan, day, span }, { requestId, leg: "OUT" }).offers
  expect(leadsToCalls(plan, "wayOut", draft)).toBe(true)
  const relief = plan.drivers.find(({ id }) => id === draft.put[0].driverId)
  expect(firstToCall(plan, draft)).toEqual([relief.personId, office.leaderIds[0]])
})
