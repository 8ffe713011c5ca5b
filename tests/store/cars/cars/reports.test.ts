import { beforeAll, expect, test } from "vitest"
import { getsDriverReports, openReports } from "@/lib/cars/car-accounts/queries/reports"
import { reportsAgainst } from "@/lib/cars/car-accounts/rules/report"
import { driverDeed } from "@/lib/cars/car-accounts/schema/driver"
import { takeDriverEntry } from "@/lib/cars/car-accounts/store/driver"
import { placeRide, withDelay } from "@/lib/cars/cars/rules/moves"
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
    reportsAgainst(plan, draft, reports)
      .map(({ kind }) => kind)
      .sort()
  const put = (car: string): Draft =>
    accepted(placeRide(plan, unservedOn(plan, day)[0], { vehicleId: carOf(plan, car) }))
  expect(met(put("1号车"))).toEqual(["breakdown", "ill"])
  expect(met(put("2号车"))).toEqual([])
  expect(met(withDelay(plan, id, 10))).toEqual([])
  expect(await getsDriverReports(office.dispatcher)).toBe(true)
})
