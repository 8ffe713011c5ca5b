// @module-tag long
import { beforeEach, expect, test } from "vitest"
import { waiting } from "@/lib/cars/car-accounts/queries/waiting"
import { driverDeed } from "@/lib/cars/car-accounts/schema/driver"
import { takeDriverEntry } from "@/lib/cars/car-accounts/store/driver"
import { setDriverLink } from "@/lib/cars/car-accounts/store/driver-links"
import { placeRide, withDelay } from "@/lib/cars/cars/rules/moves"
import { tripsWith, unservedOn } from "@/lib/cars/cars/rules/rides"
import { NO_CHANGE } from "@/lib/cars/cars/schema/trip"
import { cancelRequest, changeRequest } from "@/lib/cars/cars/store/requests"
import { handMessages } from "@/lib/core/notices/queries/by-hand"
import { Prisma } from "@/lib/generated/prisma/client"
import { db, inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { recordFor, untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { sayTo } from "@/lib/workflows/by-hand/rules/texts"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { at, type CarOffice, carOf, carOffice, ZONE } from "@/tests/support/cars/desk"
import { freshDatabase } from "@/tests/support/database"
import { newsOnHome } from "@/tests/support/home-news"
import { tellEverybody } from "@/tests/support/untold"

freshDatabase()

const DRIVER = "贺志刚"
let office: CarOffice
beforeEach(async () => {
  office ??= await carOffice()
  await db().person.updateMany({ data: { email: "" } })
  await db().handMessage.deleteMany()
})

function morning(day: string) {
  const desk = office.deskOf(day)
  /** A ride of the nth leader in the first car. */
  async function ride(nth: number, time: string) {
    const { requestId } = accepted(await desk.ask({ riderIds: [office.leaderIds[nth]], time }))
    const plan = await desk.read()
    const open = unservedOn(plan, day).find((other) => other.requestId === requestId)
    accepted(await desk.carry(plan, accepted(placeRide(plan, open, { vehicleId: carOf(plan, "1号车") }))))
    return { ...tripsWith((await desk.read()).trips, requestId)[0], requestId }
  }
  async function toSay(name: string, time: string): Promise<string> {
    const { matters } = await untoldFor(office.dispatcher, at(day, time))
    const lines = matters.flatMap(({ open }) => open).filter((line) => line.name === name)
    return lines.map((line) => sayTo(line, wordsFor("zh-CN", "byHand"))).join("\n")
  }
  async function press({ id, driverId }: { id: string; driverId: string }, kind: string, km: number, time: string) {
    const deed = driverDeed.parse({ kind, tripId: id, km, extraFen: 0 })
    const entry = { nonce: `${id} ${kind}`, at: at(day, time), deed }
    accepted(await takeDriverEntry({ id: driverId, name: DRIVER, linkId: "link" }, entry, entry.at))
  }
  return { ...desk, ride, toSay, press }
}

test("news of what is over is not told, and a request that is given up promises no other car", async () => {
  const { ride, read, carry, toSay } = morning("2027-03-09")
  const now = at("2027-03-09", "07:00")
  const { id, requestId } = await ride(1, "11:00")
  await tellEverybody(now)
  accepted(await carry(await read(), { ...NO_CHANGE, cancel: [id] }))
  expect(await toSay("徐兰毅", "11:05")).toContain("已取消")
  await tellEverybody(now)
  await ride(0, "08:00")
  await ride(0, "15:00")
  expect(await toSay("崔毅", "07:00")).toMatch(/08:00.*15:00/s)
  accepted(await inTransaction((tx) => cancelRequest(tx, office.dispatcher, { requestId }, now)))
  expect(await toSay("徐兰毅", "11:05")).toMatch(/^[^\n]*申请已取消，不再另行派车[^\n]*$/)

  expect(await toSay("崔毅", "13:00")).toMatch(/^[^\n]*15:00[^\n]*$/)
  expect(await toSay(DRIVER, "13:00")).toMatch(/^出车任务[^\n]*15:00[^\n]*$/)
  expect((await untoldFor(office.dispatcher, at("2027-03-10", "07:00"))).matters).toEqual([])
})

test("a ride that was brought forward and is over does not come back with its old time", async () => {
  const { ride, read, carry, toSay } = morning("2027-03-10")
  const { requestId } = await ride(0, "15:00")
  const plan = await read()
  const [trip] = tripsWith(plan.trips, requestId)
  const stops = trip.stops.map((stop) => ({ ...stop, at: stop.at - 120 }))
  accepted(await carry(plan, { ...NO_CHANGE, put: [{ ...trip, stops, from: trip.from - 120, to: trip.to - 120 }] }))
  expect(await toSay("崔毅", "12:00")).toContain("13:00")
  expect(await toSay("崔毅", "14:30")).toBe("")
})

test("a driver who has set out knows of that trip but not of a later change, and a finished trip is told to nobody", async () => {
  const { ride, read, carry, toSay, press } = morning("2027-03-11")
  const trip = await ride(0, "08:00")
  await ride(1, "15:00")
  await press(trip, "out", 1000, "07:55")
  expect(await toSay(DRIVER, "07:56")).toMatch(/^[^\n]*徐兰毅[^\n]*$/)
  expect(await toSay("崔毅", "07:56")).toContain("08:00")

  const plan = await read("07:58")
  accepted(await carry(plan, withDelay(plan, trip.id, 30)))
  expect(await toSay(DRIVER, "07:59")).toContain("任务有变")
  await press(trip, "in", 1040, "08:20")
  expect(await toSay(DRIVER, "08:21")).not.toContain("崔毅")
  expect(await toSay("崔毅", "08:21")).toBe("")
  const record = await handMessages(db(), Prisma.sql`true`, at("2027-03-11", "08:21"))
  expect(record.filter(({ how }) => how === "receipt").map(({ name }) => name)).toEqual([DRIVER])
})

test("Today names a trip that has not set out, if its driver has a link and has recorded a trip by it", async () => {
  const day = "2027-06-15"
  const { ride, press } = morning(day)
  const first = await ride(0, "08:00")
  const second = await ride(1, "11:00")
  const { personId } = await db().driver.findUniqueOrThrow({ where: { id: first.driverId } })
  const link = async (wanted: boolean) =>
    accepted(await setDriverLink(office.dispatcher, { personId, wanted }, at(day, "06:00")))
  const named = async (time: string): Promise<string[]> => {
    const reader = { actor: office.dispatcher, locale: "zh-CN", zone: ZONE, personId: null, events: new Map() } as const
    const items = await waiting({ ...reader, now: at(day, time) })
    return items.filter(({ code }) => code === "trip_not_out").map(({ sentence }) => sentence)
  }
  await link(true)
  expect(await named("08:30")).toEqual([])
  await press(first, "out", 2000, "08:35")
  await press(first, "in", 2040, "09:30")
  expect(await named("11:05")).toEqual([])
  expect(await named("12:15")).toEqual(["1号车应于 11:00 出发，贺志刚尚未登记出车"])
  await link(false)
  expect(await named("12:15")).toEqual([])
  await link(true)
  await press(second, "out", 2040, "12:16")
  expect(await named("12:17")).toEqual([])
})

test("whoever has lost their car while their request stands is to be told until the day ends, or they have another", async () => {
  const day = "2027-06-16"
  const { ride, read, carry, toSay } = morning(day)
  const trips = [await ride(0, "08:00"), await ride(1, "11:00")]
  await tellEverybody(at(day, "06:00"))
  accepted(await carry(await read(), { ...NO_CHANGE, cancel: trips.map(({ id }) => id) }))
  expect(await toSay("崔毅", "23:50")).toMatch(/^[^\n]*派车已取消。用车申请仍然保留，正在另行安排车辆[^\n]*$/)
  expect(await toSay(DRIVER, "13:00")).toBe("")

  const plan = await read()
  accepted(await carry(plan, accepted(placeRide(plan, unservedOn(plan, day)[1], { vehicleId: carOf(plan, "2号车") }))))
  expect(await toSay("徐兰毅", "10:00")).not.toContain("另行安排")
  expect(await toSay("徐兰毅", "13:00")).toBe("")
  expect((await untoldFor(office.dispatcher, at("2027-06-17", "00:01"))).matters).toEqual([])
})

test("news of a ride that is cancelled with its request ends with that ride", async () => {
  const day = "2027-06-17"
  const { ride, toSay } = morning(day)
  const { requestId } = await ride(0, "11:00")
  await tellEverybody(at(day, "06:00"))
  const now = at(day, "07:00")
  accepted(await inTransaction((tx) => cancelRequest(tx, office.dispatcher, { requestId }, now)))
  expect(await toSay("崔毅", "11:05")).toMatch(/^[^\n]*派车已取消。$/)
  expect(await toSay("崔毅", "13:00")).toBe("")
})

test("of two changes within one minute, the driver's home and the list have only the second", async () => {
  const day = "2027-04-16"
  const { ride, read, carry, toSay } = morning(day)
  const { id, requestId } = await ride(0, "15:00")
  const now = new Date(+at(day, "06:00") + 20_000)
  const change = { requestId, at: +at(day, "14:10") / 60_000 }
  accepted(await inTransaction((tx) => changeRequest(tx, office.dispatcher, change, now)))
  const plan = await read("06:00")
  accepted(await carry(plan, withDelay(plan, id, 120)))
  for (const said of [await toSay(DRIVER, "06:01"), await newsOnHome(DRIVER, at(day, "06:01"))])
    expect(said).toMatch(/^(?!.*14:10).*16:10/s)
})

test.each([
  ["2027-04-14", true],
  ["2027-04-15", false],
])("a rider who needs no message about a cancellation is no longer told of the car (%s)", async (day, hasLooked) => {
  const { ride, toSay } = morning(day)
  const { requestId } = await ride(0, "15:00")
  const now = at(day, "07:00")
  if (hasLooked) expect(await newsOnHome("崔毅", now)).toContain("已派车")
  const untold = [office.leaderIds[0]]
  accepted(await inTransaction((tx) => cancelRequest(tx, office.dispatcher, { requestId, untold }, now)))
  expect(await toSay("崔毅", "07:01")).toBe("")
  const record = (await recordFor(office.dispatcher, now)).flatMap(({ rest }) => rest)
  expect(
    record.filter(({ how }) => how === null),
    "nobody counts as missed",
  ).toEqual([])
  expect(await newsOnHome("崔毅", now)).toBe("")
})

test("a car that is given and taken away untold is news only to its driver, until its hour has passed", async () => {
  const { ride, read, carry, toSay } = morning("2027-06-18")
  const { id } = await ride(0, "08:00")
  expect(await toSay("崔毅", "07:00")).toContain("已派车")
  accepted(await carry(await read(), { ...NO_CHANGE, cancel: [id] }))
  expect(await toSay("崔毅", "07:00")).toBe("")
  expect(await toSay(DRIVER, "07:00")).toContain("接送崔毅的任务已取消")
  expect([await toSay("崔毅", "13:00"), await toSay(DRIVER, "13:00")]).toEqual(["", ""])
})
