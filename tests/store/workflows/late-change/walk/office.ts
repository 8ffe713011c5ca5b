// The full office of the walk: a published session with beds, buses, meals and cars, and the office's own records beside it.

import { enterAttendanceAction } from "@/app/(office)/events/[eventId]/attendance/actions"
import { changeMeetingStateAction } from "@/app/(office)/events/[eventId]/meeting-state/actions"
import { sendNoticeAction } from "@/app/(office)/events/[eventId]/notices/actions"
import { bodyFromEventAction } from "@/app/(office)/events/[eventId]/people/directory/actions"
import { holdMeetingAction, sendMeetingNoticeAction } from "@/app/(office)/meetings/actions"
import * as veterans from "@/app/(office)/veterans/actions"
import * as visits from "@/app/(office)/visits/actions"
import { formOfMeeting } from "@/lib/cars/cars/queries/meetings"
import { requestFormInput } from "@/lib/cars/cars/schema/request"
import { submitRequest } from "@/lib/cars/cars/store/ask"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import type { UserActor } from "@/lib/kernel/actor"
import { saveBusInput, saveRunsInput } from "@/lib/logistics/buses/schema/inputs"
import { saveBus, saveRuns } from "@/lib/logistics/buses/store/buses"
import { saveRoomsInput } from "@/lib/logistics/lodging/schema/inputs"
import { saveHotel, saveRooms } from "@/lib/logistics/lodging/store/hotels"
import { saveGroupNeed } from "@/lib/logistics/lodging/store/needs"
import { mealsFor } from "@/lib/logistics/meals/queries/meals"
import { seenCounts } from "@/lib/logistics/meals/rules/orders"
import { planMealsInput } from "@/lib/logistics/meals/schema/inputs"
import { orderMeal } from "@/lib/logistics/meals/store/orders"
import { planMeals } from "@/lib/logistics/meals/store/sittings"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { FOLLOW_UP, makeFollowUpWorld } from "@/tests/support/actions/follow-up-world"
import { tokenOf } from "@/tests/support/api/client"
import { remindOfTasks } from "@/tests/support/reminders"
import { makeUser } from "@/tests/support/users"
import { accepted } from "../../publishing/flow"
import { publishDraft } from "./publishing"
import { CLOSED, DAYS, listed, makeSession } from "./session"
import { press } from "./ways"

export type Users = { readonly organiser: UserActor; readonly second: UserActor; readonly checker: UserActor }
export type Session = Users & { readonly eventId: string }
/** `smallId`: the small meeting. `visitId`: the event of the visit. `token`: of the organiser, for the API. */
export type Office = Session & {
  readonly bodyId: string
  readonly smallId: string
  readonly visitId: string
  readonly token: string
}

export const VISIT = {
  unit: "临江市人大常委会",
  purpose: "考察",
  startsOn: "2027-01-20",
  endsOn: "2027-01-21",
} as const

async function lodgeAndFeed({ organiser, eventId }: Session): Promise<void> {
  const now = clock.now()
  const guests = [
    ...(await listed(eventId, "DEPUTY")),
    ...(await listed(eventId, "OBSERVER")),
    ...(await listed(eventId, "INVITED")),
  ]
  const hotel = { eventId, hotelId: null, name: "云溪宾馆", address: "", phone: "" }
  const { id: hotelId } = accepted(await saveHotel(organiser, hotel, now))
  accepted(await saveRooms(organiser, saveRoomsInput.parse({ eventId, hotelId, numbers: "301-348", beds: 1 }), now))
  const rooms = await db().hotelRoom.findMany({ orderBy: { number: "asc" } })
  const nights = { arrivesOn: DAYS.startsOn, leavesOn: DAYS.endsOn }
  accepted(await saveGroupNeed(organiser, { eventId, groups: ["DEPUTY", "OBSERVER", "INVITED"], ...nights }, now))
  await db().stay.createMany({
    data: guests.map(({ id }, n) => ({ participationId: id, roomId: rooms[n].id, bed: 1, ...nights })),
  })

  const leaderId = (await listed(eventId, "STAFF"))[1].id
  // Each delegation has a bus, and the other guests ride with the first.
  for (const n of [1, 2, 3]) {
    const bus = { eventId, name: `${n}号大巴`, stop: "云溪宾馆", seats: 49, ...(n === 1 && { leaderId }) }
    accepted(await saveBus(organiser, saveBusInput.parse(bus), now))
  }
  const busIds = (await db().bus.findMany({ orderBy: { name: "asc" } })).map(({ id }) => id)
  const groupIds = [...new Set(guests.map(({ groupId }) => groupId))]
  const meetingIds = (await db().meeting.findMany({ where: { kind: "PLENARY" } })).map(({ id }) => id)
  const runs = { eventId, meetingIds, busIds, before: 40, after: 10, minutes: 15 }
  accepted(await saveRuns(organiser, saveRunsInput.parse(runs), now))
  await db().busRider.createMany({
    data: guests.map(({ id, groupId }) => ({
      participationId: id,
      busId: busIds[groupIds.indexOf(groupId)] ?? busIds[0],
    })),
  })

  const meals = [{ wanted: true, name: "午餐", from: "12:00", to: "13:00", price: "40", audience: "everybody" }]
  const days = { firstDay: "2027-01-13", lastDay: DAYS.endsOn }
  accepted(await planMeals(organiser, planMealsInput.parse({ eventId, ...days, place: "食堂", meals }), now))
  const [lunch] = (await mealsFor(organiser, eventId, now)).sittings
  accepted(await orderMeal(organiser, { eventId, sittingId: lunch.id, seen: seenCounts(lunch), withdraw: false }, now))
}

async function holdSmallMeeting({ organiser, eventId }: Session): Promise<string> {
  const personIds = (await listed(eventId, "DEPUTY")).slice(2, 12).map(({ personId }) => personId)
  const room = await db().room.findFirstOrThrow({ where: { name: "第4会议室" } })
  const form = { title: "主任会议", day: "2027-01-18", from: "09:00", to: "10:00", roomId: room.id, personIds }
  const { meetingId } = await press(organiser, holdMeetingAction, { ...form, agenda: "研究工作要点" })
  await press(organiser, sendMeetingNoticeAction, { meetingId })
  return meetingId
}

async function prepareVisit({ organiser, eventId: sessionId }: Session): Promise<string> {
  const { eventId } = await press(organiser, visits.createVisitAction, { ...VISIT, kind: "reception" })
  const personIds = (await listed(sessionId, "DEPUTY")).slice(9, 12).map(({ personId }) => personId)
  await press(organiser, visits.addVisitPeopleAction, { eventId, side: "guest", names: "顾明远 男 副主任" })
  const { id: participationId } = await db().participation.findFirstOrThrow({ where: { eventId } })
  await press(organiser, visits.addVisitPeopleAction, { eventId, side: "host", personIds })
  const attendeeIds = (await db().participation.findMany({ where: { eventId, personId: { in: personIds } } })).map(
    ({ id }) => id,
  )
  const day = VISIT.startsOn
  await press(organiser, visits.saveVisitStopAction, {
    eventId,
    title: "座谈",
    day,
    from: "09:00",
    to: "10:00",
    attendeeIds,
  })
  const room = { hotel: "迎宾馆", room: "201", beds: 1, price: "260", arrivesOn: day, leavesOn: VISIT.endsOn }
  await press(organiser, visits.saveVisitRoomAction, { eventId, participationId, ...room })
  await press(organiser, visits.saveVisitRideAction, {
    eventId,
    fromId: "县人大机关",
    toId: "东山镇",
    day,
    time: "14:00",
  })
  return eventId
}

/** The meetings to which cars go, each with its riders by their place on the list of deputies, observers and guests. */
const RIDES = {
  Q1: [
    [0, 6, 9],
    [30, 31, 36],
  ],
  Q2: [
    [1, 7, 10],
    [32, 33, 37],
  ],
  D1: [[7, 16]],
  D2: [[8, 11]],
  Z0: [[12]],
  Z1: [[13]],
  "": [[2, 3, 9, 10]],
}

async function orderCars({ organiser, eventId }: Session, toId: string): Promise<void> {
  const people = [
    ...(await listed(eventId, "DEPUTY")),
    ...(await listed(eventId, "OBSERVER")),
    ...(await listed(eventId, "INVITED")),
  ]
  for (const [code, cars] of Object.entries(RIDES))
    for (const riders of cars) {
      const meeting = await db().meeting.findFirstOrThrow({ where: code ? { code } : { title: "主任会议" } })
      const { riders: _, ...form } = (await formOfMeeting(organiser, meeting.id)).form
      const ride = { ...form, riderIds: riders.map((n) => people[n].personId), toId, toName: "" }
      accepted(await submitRequest(organiser, requestFormInput.parse(ride), clock.now()))
    }
  const requestIds = (await db().carRequest.findMany({ orderBy: { id: "asc" } })).map(({ id }) => id)
  const { unserved } = accepted(await inTransaction((tx) => dispatchRequests(tx, organiser, requestIds, clock.now())))
  if (unserved.length > 0) throw new Error("The office has too few cars.")
}

/** The two guests of the session are veterans, and a deputy owns a follow-up item. */
async function keepRecords({ organiser, eventId }: Session): Promise<void> {
  const personIds = (await listed(eventId, "INVITED")).map(({ personId }) => personId)
  await press(organiser, veterans.setUpRollAction, { bodyId: "", keeperIds: [organiser.id] })
  await press(organiser, veterans.addKnownVeteransAction, { personIds })
  await makeFollowUpWorld(organiser.id)
  const { person } = (await listed(eventId, "DEPUTY"))[9]
  const owner = { ownerId: person.id, ownerName: person.name, due: "2027-03-01" }
  await db().followUpItem.update({ where: { id: FOLLOW_UP.itemId }, data: owner })
}

/** All that is prepared in the week before the session. */
export async function makeOffice(): Promise<Office> {
  const { id: eventId } = await db().event.create({
    data: { title: "县人大二次会议", shortTitle: "二次会议", ...DAYS },
  })
  const session = {
    eventId,
    organiser: await makeUser("organiser", "ORGANISER", { eventId, mustChangePassword: false }),
    second: await makeUser("second", "ORGANISER", { eventId, mustChangePassword: false }),
    checker: await makeUser("checker", "CHECKER", { eventId, mustChangePassword: false }),
  }
  const { organiser, second, checker } = session
  await db().session.createMany({ data: [organiser, second, checker].map(({ id }) => ({ id, userId: id })) })
  await makeSession(organiser, eventId)
  await press(organiser, bodyFromEventAction, { eventId, name: "县人民代表大会", kind: "congress", category: "DEPUTY" })
  const { id: bodyId } = await db().body.findFirstOrThrow({ where: { kind: "congress" } })
  await lodgeAndFeed(session)
  await publishDraft(session)
  await press(organiser, sendNoticeAction, {
    eventId,
    title: "会议通知",
    body: "请到会",
    audience: { everybody: true },
    wantsAnswer: true,
    asksAbout: "EVENT",
  })
  const places = await smallFleet("2027-01-01", organiser.id, checker.id)
  for (const [n, { personId }] of (await db().driver.findMany({ orderBy: { id: "asc" } })).entries())
    await db().person.update({ where: { id: personId }, data: { email: `driver${n}@example.cn` } })
  const smallId = await holdSmallMeeting(session)
  const visitId = await prepareVisit(session)
  await orderCars(session, places.get("县政府"))
  await keepRecords(session)
  const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { code: "Q1" } })
  const printed = { eventId, meetingId, kind: "name-cards", versionNumber: 1 }
  await db().printRecord.create({ data: { ...printed, userId: organiser.id, userName: organiser.name } })
  return { ...session, bodyId, smallId, visitId, token: await tokenOf(organiser, { writes: true }, clock.now()) }
}

/** The first meeting has taken place, and all its people have come. */
export async function closeFirstMeeting({ organiser, eventId }: Office): Promise<void> {
  const { id: meetingId, seatingPlan } = await db().meeting.findFirstOrThrow({
    where: { title: CLOSED },
    include: { seatingPlan: { include: { assignments: true } } },
  })
  const participationIds = seatingPlan.assignments.map(({ participationId }) => participationId)
  const came = { participationIds, kind: "IN", way: "correction", reason: "纸质签到", time: "08:20" }
  await press(organiser, enterAttendanceAction, { eventId, meetingId, ...came })
  await press(organiser, changeMeetingStateAction, { eventId, meetingId, to: "closed", time: "09:30" })
  await remindOfTasks(clock.now())
}
