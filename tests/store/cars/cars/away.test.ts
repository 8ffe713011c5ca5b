// @module-tag long
import { beforeAll, expect, test } from "vitest"
import { warningsOf } from "@/lib/cars/cars/rules/effects"
import { offersFor } from "@/lib/cars/cars/rules/offers"
import type { CarOffice } from "@/tests/support/cars/desk"
import { morningOf, rankedOffice } from "@/tests/support/cars/morning"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

let office: CarOffice
beforeAll(async () => {
  office = await rankedOffice()
})

const AWAY = [{ key: "warnings.away", values: { who: "崔毅", time: "16:50" } }]
const outing = (shape: string) => ({ shape, toId: office.places.get("市人大"), time: "13:00", backTime: "16:50" })

/** The warnings of the first proposal for a new request of the nth leader. */
async function warningsFor(day: string, nth: number, fields: object) {
  const { ask, read, span } = morningOf(office, day)
  const requestId = await ask(nth, null, fields)
  const plan = await read()
  return warningsOf(plan, offersFor({ plan, day, span }, { requestId, leg: "OUT" }).offers[0].draft)
}

test.each([
  ["2027-03-09", "WAIT", "1号车"],
  ["2027-03-10", "RETURN", "1号车"],
  ["2027-03-11", "WAIT", null],
])("on %s a proposal says that its rider is away on a ride of the shape %s in %s", async (day, shape, car) => {
  await morningOf(office, day).ask(0, car, outing(shape))
  expect(await warningsFor(day, 0, { time: "15:00" })).toEqual(AWAY)
  expect(await warningsFor(day, 1, { time: "15:00" })).toEqual([])
  expect(await warningsFor(day, 0, { time: "19:00" })).toEqual([])
})

test("a ride from the place where the rider is has no warning", async () => {
  await morningOf(office, "2027-03-12").ask(0, "1号车", outing("WAIT"))
  expect(await warningsFor("2027-03-12", 0, { time: "15:00", fromId: office.places.get("市人大") })).toEqual([])
})

test("the warning also comes when the longer ride is asked for second", async () => {
  await morningOf(office, "2027-03-15").ask(0, "2号车", { time: "15:00" })
  expect(await warningsFor("2027-03-15", 0, outing("WAIT"))).toEqual(AWAY)
})
