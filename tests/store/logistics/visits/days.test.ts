// @module-tag long
import { beforeAll, expect, test } from "vitest"
import { printSlips } from "@/lib/cars/car-accounts/store/papers"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import { updateEvent } from "@/lib/core/events/store/update"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { stampOf } from "@/lib/kernel/zoned"
import { visitFor } from "@/lib/logistics/visits/queries/visit"
import {
  addPeopleInput,
  createVisitInput,
  stopInput,
  updateVisitInput,
  visitRideInput,
  visitRoomInput,
} from "@/lib/logistics/visits/schema/inputs"
import { saveVisitRide, saveVisitRoom } from "@/lib/logistics/visits/store/logistics"
import { addVisitPeople } from "@/lib/logistics/visits/store/people"
import { saveStop } from "@/lib/logistics/visits/store/programme"
import { cancelVisit, createVisit, updateVisit } from "@/lib/logistics/visits/store/visit"
import { db, inTransaction } from "@/lib/platform/db"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const NOW = new Date("2027-03-02T10:00+08:00")
const march = (day: number): string => `2027-03-${String(day).padStart(2, "0")}`
const stamp = (at: Date): string => stampOf(at, "Asia/Shanghai").slice(8)

let admin: UserActor
let places: string[]
beforeAll(async () => {
  admin = await makeUser("管理员", "ADMINISTRATOR")
  places = [...(await smallFleet(march(2))).keys()]
})

/** Two days: two guests share a room, have a lunch on the second day, and a car at 14:00 on both. */
async function twoDays(unit: string, first: number, room: string) {
  const [startsOn, endsOn] = [march(first), march(first + 1)]
  const fields = { kind: "reception", unit, purpose: "考察", startsOn, endsOn }
  const { eventId } = accepted(await createVisit(admin, createVisitInput.parse(fields), NOW))
  const read = async () => (await visitFor(admin, eventId, NOW)) ?? expect.unreachable()
  const guests = addPeopleInput.parse({ eventId, side: "guest", names: "顾明远 男 副主任\n邵立新 男 科长" })
  accepted(await addVisitPeople(admin, guests, NOW))
  for (const { id: participationId } of (await read()).visit.visitors) {
    const bed = { hotel: "云溪宾馆", room, beds: 2, price: "260", arrivesOn: startsOn, leavesOn: endsOn }
    accepted(await saveVisitRoom(admin, visitRoomInput.parse({ ...bed, eventId, participationId }), NOW))
  }
  const lunch = { eventId, title: "午餐", day: endsOn, from: "12:00", to: "13:00", meal: { price: "80" } }
  accepted(await saveStop(admin, stopInput.parse(lunch), NOW))
  for (const day of [startsOn, endsOn]) {
    const ride = visitRideInput.parse({ eventId, fromId: places[0], toId: places[1], day, time: "14:00" })
    accepted(await saveVisitRide(admin, ride, NOW))
  }
  return {
    eventId,
    read,
    async move(from: number, to: number, shift = true) {
      const { revision } = (await read()).visit
      const days = { startsOn: march(from), endsOn: march(to), shift }
      return updateVisit(
        admin,
        updateVisitInput.parse({ ...fields, ...days, eventId, revision, handlerName: "苏波" }),
        NOW,
      )
    },
    async days() {
      const { event, visit, requests } = await read()
      const needs = await db().bedNeed.findMany({ where: { participation: { eventId } } })
      return {
        first: event.startsOn.slice(8),
        meals: (await db().sitting.findMany({ where: { eventId } })).map(({ startsAt }) => stamp(startsAt)),
        cars: requests.map(({ at }) => stamp(fromMinutes(at))).sort(),
        nights: [
          ...new Set([...visit.stays, ...needs].map((own) => `${own.arrivesOn?.slice(8)}-${own.leavesOn?.slice(8)}`)),
        ],
      }
    },
  }
}

test("programme, meals, cars and rooms move with a visit, keep their vehicles, and are freed with it", async () => {
  const visit = await twoDays("临江市人大常委会", 9, "201")
  const ids = (await visit.read()).requests.map(({ id }) => id)
  expect(accepted(await inTransaction((tx) => dispatchRequests(tx, admin, ids, NOW))).unserved).toEqual([])
  accepted(await visit.move(10, 11))
  const moved = { first: "10", meals: ["11 12:00"], cars: ["10 14:00", "11 14:00"], nights: ["10-11"] }
  expect(await visit.days()).toEqual(moved)
  expect((await visit.read()).requests.map(({ served }) => served)).toEqual([true, true])
  accepted(await visit.move(10, 12))
  expect(await visit.days()).toEqual({ ...moved, nights: ["10-12"] })
  accepted(await visit.move(9, 11, false))
  expect(await visit.days()).toEqual({ ...moved, first: "09", nights: ["09-11"] })
  const eve = new Date("2027-03-10T18:00+08:00")
  const waitsForKitchen = async () => (await waitingFor(admin, eve)).some(({ code }) => code === "meal_order")
  const before = await waitsForKitchen()
  accepted(await cancelVisit(admin, { eventId: visit.eventId, cancelled: true }, NOW))
  expect(await visit.days()).toMatchObject({ cars: [], nights: [] })
  expect([before, await waitsForKitchen()]).toEqual([true, false])
  expect(await db().trip.count({ where: { state: "PLANNED" } })).toBe(0)
})

test("what cannot move is named, and then nothing moves", { tags: "ci" }, async () => {
  const visit = await twoDays("望江县人大常委会", 16, "301")
  await twoDays("东川县人大常委会", 18, "301")
  const before = await visit.days()
  expect(await visit.move(18, 19)).toMatchObject({ refusal: { code: "bed_refused", why: "other_event" } })
  expect(await visit.move(17, 17)).toMatchObject({
    refusal: { code: "visit_leaves_behind", names: ["午餐", `${places[0]} → ${places[1]}`] },
  })
  expect(codeOf(await visit.move(17, 18, false))).toBe("visit_leaves_behind")
  const { event } = await visit.read()
  const details = { ...pick(event, ["title", "shortTitle", "zone"]), startsOn: march(23), endsOn: march(24) }
  expect(codeOf(await updateEvent(admin, event.id, details))).toBe("not_allowed")
  expect(await visit.days()).toEqual(before)
})

test("the slip of a reception's car names its guests", async () => {
  const { requests } = await (await twoDays("泸西县人大常委会", 29, "309")).read()
  const ids = requests.map(({ id }) => id)
  accepted(await inTransaction((tx) => dispatchRequests(tx, admin, ids, NOW)))
  for (const by of ["trip", "car"] as const) {
    const { bytes } = accepted(await printSlips(admin, { day: march(29), by }, { now: NOW, locale: "zh-CN" }))
    expect((await textInFile(Buffer.from(bytes))).replace(/\s/g, "")).toContain("泸西县人大常委会顾明远、邵立新上车")
  }
})
