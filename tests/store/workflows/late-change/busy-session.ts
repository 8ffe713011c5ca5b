import { formOfMeeting } from "@/lib/cars/cars/queries/meetings"
import { servedRequests } from "@/lib/cars/cars/queries/requests"
import { requestFormInput } from "@/lib/cars/cars/schema/request"
import { submitRequest } from "@/lib/cars/cars/store/ask"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import type { Edited } from "@/lib/kernel/editing"
import type { Outcome } from "@/lib/kernel/outcome"
import { textIn } from "@/lib/kernel/worded"
import { saveBusInput, saveRunsInput } from "@/lib/logistics/buses/schema/inputs"
import { saveBus, saveRuns } from "@/lib/logistics/buses/store/buses"
import { saveRoomsInput } from "@/lib/logistics/lodging/schema/inputs"
import { saveHotel, saveRooms } from "@/lib/logistics/lodging/store/hotels"
import { saveGroupNeed } from "@/lib/logistics/lodging/store/needs"
import { mealsFor } from "@/lib/logistics/meals/queries/meals"
import { seenCounts, servingsOf } from "@/lib/logistics/meals/rules/orders"
import { planMealsInput } from "@/lib/logistics/meals/schema/inputs"
import { orderMeal } from "@/lib/logistics/meals/store/orders"
import { planMeals } from "@/lib/logistics/meals/store/sittings"
import { db, inTransaction } from "@/lib/platform/db"
import { asEdit } from "@/lib/platform/editing"
import { cachedFixture } from "@/tests/support/cached-fixture"
import { accepted, NOW } from "../publishing/flow"
import { addPerson } from "../publishing/session"
import { lateDesk } from "./desk"

export const EVERYTHING = { car: "APPROVED with a car", lunch: true, bed: true, bus: true, task: true }
export const NOTHING_HELD = { car: "CANCELLED", lunch: false, bed: false, bus: false, task: false }
/** An absence frees all but the task, whose successor the review asks for. */
export const ONLY_TASK = { ...NOTHING_HELD, task: true }

/** A published session in which 李龚 chairs, and has a car to the opening, an ordered lunch, a bed, a seat in the bus and a task that he leads. */
export const busySession = cachedFixture(async () => {
  const late = await lateDesk()
  const { eventId, organiser, checker, opening, people } = late.session
  const id = people.李龚
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id } })
  const backupId = await addPerson(eventId, "孙强", null, true, "STAFF")
  await db().participation.updateMany({ where: { eventId }, data: { wheelchair: false } })
  await db().participation.update({ where: { id: backupId }, data: { rank: 1 } })
  await db().participation.update({ where: { id: people.周海燕 }, data: { rank: 2 } })
  await db().person.update({ where: { id: personId }, data: { sex: "MALE" } })

  const places = await smallFleet("2027-01-01", organiser.id, checker.id)
  const { riders: _, ...form } = (await formOfMeeting(organiser, opening)).form
  const ride = { ...form, riderIds: [personId], toId: places.get("县政府"), toName: "" }
  const askCar = (more: object = {}) => submitRequest(organiser, requestFormInput.parse({ ...ride, ...more }), NOW)
  const { requestId } = accepted(await askCar())
  accepted(await inTransaction((tx) => dispatchRequests(tx, organiser, [requestId], NOW)))
  const request = async () => (await servedRequests(db(), { id: requestId }))[0]

  const meals = [{ wanted: true, name: "午餐", from: "12:00", to: "13:00", price: "40", audience: "everybody" }]
  const days = { firstDay: "2027-01-13", lastDay: "2027-01-14" }
  accepted(await planMeals(organiser, planMealsInput.parse({ eventId, ...days, place: "食堂", meals }), NOW))
  const lunch = async () => (await mealsFor(organiser, eventId, NOW)).sittings[0]
  const order = { eventId, sittingId: (await lunch()).id, seen: seenCounts(await lunch()), withdraw: false }
  accepted(await orderMeal(organiser, order, NOW))

  const hotel = { eventId, hotelId: null, name: "云溪宾馆", address: "", phone: "" }
  const { id: hotelId } = accepted(await saveHotel(organiser, hotel, NOW))
  accepted(await saveRooms(organiser, saveRoomsInput.parse({ eventId, hotelId, numbers: "301", beds: 2 }), NOW))
  const { id: roomId } = await db().hotelRoom.findFirstOrThrow({ where: { hotelId } })
  const nights = { arrivesOn: "2027-01-12", leavesOn: "2027-01-14" }
  accepted(await saveGroupNeed(organiser, { eventId, groups: ["DEPUTY"], ...nights }, NOW))
  await db().stay.create({ data: { participationId: id, roomId, bed: 1, ...nights } })

  accepted(await saveBus(organiser, saveBusInput.parse({ eventId, name: "1号车", stop: "云溪宾馆", seats: 9 }), NOW))
  const { id: busId } = await db().bus.findFirstOrThrow({ where: { eventId } })
  const runs = { eventId, meetingIds: [opening], busIds: [busId], before: 40, after: 10, minutes: 15 }
  accepted(await saveRuns(organiser, saveRunsInput.parse(runs), NOW))
  await db().busRider.create({ data: { participationId: id, busId } })

  const task = await db().task.create({
    data: { eventId, meetingId: opening, kind: "OTHER", title: "审定主持词", ownerId: people.周海燕, leaderId: id },
  })

  const holds = async () => {
    const { state, served } = await request()
    return {
      car: served && state === "APPROVED" ? "APPROVED with a car" : state,
      lunch: servingsOf((await lunch()).ordered).has(id),
      bed: (await db().stay.count({ where: { participationId: id } })) > 0,
      bus: (await db().busRider.count({ where: { participationId: id } })) > 0,
      task: (await db().task.count({ where: { id: task.id, leaderId: id } })) > 0,
    }
  }
  return { ...late, ...late.session, id, personId, backupId, askCar, request, holds }
})

/** Saves as a form does. Returns what the user is asked, in Chinese, and the press that agrees. */
export async function atForm<T>(save: () => Promise<Outcome<T>>): Promise<{ asked: string; agree: () => Promise<T> }> {
  const send = (agreed?: string): Promise<Outcome<T> & Edited> => asEdit({ revision: null, own: [], agreed }, save)
  const first = await send()
  if (!first.question || !("consequences" in first.question)) {
    const value = accepted(first)
    return { asked: "", agree: async () => value }
  }
  const { parts, digest } = first.question.consequences
  const asked = parts.flatMap(({ lines }) => lines.map((line) => textIn(line, "zh-CN"))).join("\n")
  return { asked, agree: async () => accepted(await send(digest)) }
}
