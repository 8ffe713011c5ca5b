// The office at the start of the week: everything is arranged and published, and nobody has been told.

import { createTaskAction } from "@/app/(office)/events/[eventId]/tasks/actions"
import { holdMeetingAction, sendMeetingNoticeAction } from "@/app/(office)/meetings/actions"
import { requestFormInput } from "@/lib/cars/cars/schema/request"
import { submitRequest } from "@/lib/cars/cars/store/ask"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { smallFleet } from "@/lib/cli/demo/parts/cars"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { saveChannelInput } from "@/lib/core/channels/schema"
import { saveChannel } from "@/lib/core/channels/store"
import { saveShiftInput } from "@/lib/day/duty/schema"
import { saveShift } from "@/lib/day/duty/store/plan"
import type { UserActor } from "@/lib/kernel/actor"
import { saveRoomsInput } from "@/lib/logistics/lodging/schema/inputs"
import { saveHotel, saveRooms } from "@/lib/logistics/lodging/store/hotels"
import { saveGroupNeed } from "@/lib/logistics/lodging/store/needs"
import { visitFor } from "@/lib/logistics/visits/queries/visit"
import { visitMark } from "@/lib/logistics/visits/rules/approval"
import { addPeopleInput, createVisitInput, letterInput, stopInput } from "@/lib/logistics/visits/schema/inputs"
import { enterPaperApproval } from "@/lib/logistics/visits/store/approval"
import { saveLetter } from "@/lib/logistics/visits/store/letter"
import { addVisitPeople } from "@/lib/logistics/visits/store/people"
import { saveStop } from "@/lib/logistics/visits/store/programme"
import { createVisit } from "@/lib/logistics/visits/store/visit"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { createAndArrangePlan } from "@/lib/seating/store/plan"
import { saveRotaShiftInput } from "@/lib/session/shifts/schema"
import { addHelpers } from "@/lib/session/shifts/store/helpers"
import { addHolder } from "@/lib/session/shifts/store/holders"
import { saveShift as saveRotaShift, sendRota } from "@/lib/session/shifts/store/shifts"
import { makeUser } from "@/tests/support/users"
import type { Session } from "../../late-change/walk/office"
import { publishDraft } from "../../late-change/walk/publishing"
import { press } from "../../late-change/walk/ways"
import { accepted } from "../../publishing/flow"
import { at } from "../../publishing/session"
import * as cast from "./cast"

/** `ids`: of participations, meetings, rooms, buses, meals, shifts and places, by their names, and of the `visit`. `admin` sees every list of notices. */
export type Office = Session & {
  readonly admin: UserActor
  readonly ids: Record<string, string>
  readonly personIds: Record<string, string>
}

const { DAYS, STARTS } = cast

async function addPeople({ eventId, ids, personIds }: Office): Promise<void> {
  for (const [position, name] of cast.DELEGATIONS.entries())
    ids[name] = (await db().group.create({ data: { eventId, name, shortName: name, position, kind: "DELEGATION" } })).id
  for (const [n, name] of [...cast.PEOPLE, cast.CARETAKER].entries()) {
    const email = cast.WITH_MAIL.includes(name) ? `person${n}@example.cn` : ""
    const { id: personId } = await db().person.create({ data: { name, email, sex: "MALE" } })
    const groupId = cast.DEPUTIES.includes(name) ? ids[cast.DELEGATIONS[n % 2]] : null
    const category = groupId ? "DEPUTY" : "STAFF"
    ids[name] = (await db().participation.create({ data: { eventId, personId, groupId, category } })).id
    personIds[name] = personId
  }
}

/** The closing plenary's chair and these speakers, as its form sends them. */
export const stageOf = (ids: Office["ids"], speakers: readonly string[]) => [
  { role: "CHAIR" as const, participationId: ids[cast.CHAIR] },
  ...speakers.map((name) => ({ role: "SPEAK" as const, participationId: ids[name] })),
]

async function addMeetings({ organiser, eventId, ids }: Office): Promise<void> {
  const { id: venueId } = await db().venue.create({ data: { name: "人民会堂" } })
  const layouts = [{ layout: "剧院式", capacity: 40 }]
  for (const [position, name] of [cast.HALL, ...cast.ROOMS].entries())
    ids[name] = (await db().room.create({ data: { venueId, name, layouts, position } })).id
  const rows = ["1", "2", "3"].map((label) => ({ label, blocks: [6] }))
  const sections = [{ name: "池座", rows, numbering: { scheme: "left-to-right" }, doors: ["西门@1"] }]
  const hall = { roomId: ids[cast.HALL], name: cast.HALL, description: { name: cast.HALL, sections } }
  ids.hall = (await db().hall.create({ data: hall })).id
  const meetingOf = (title: string, day: string, room: string) => {
    const startsAt = at(day, STARTS[title])
    return { eventId, title, roomId: ids[room], startsAt, endsAt: new Date(+startsAt + cast.MEETING_MINUTES * 60_000) }
  }
  for (const [n, title] of cast.DEBATES.entries()) {
    const scopes = { create: { role: "ATTEND", kind: "GROUP", ref: cast.DELEGATIONS[n] } } as const
    const data = { ...meetingOf(title, DAYS[1], cast.ROOMS[n]), kind: "DELEGATION", scopes } as const
    ids[title] = (await db().meeting.create({ data })).id
  }
  await db().meetingScope.create({
    data: { meetingId: ids[cast.DEBATES[1]], role: "CHAIR", kind: "PERSON", participationId: ids[cast.CHAIR] },
  })
  for (const [n, title] of cast.PLENARIES.entries()) {
    const scopes = { create: { role: "ATTEND", kind: "CATEGORY", ref: "DEPUTY" } } as const
    const data = { ...meetingOf(title, DAYS[2 * n], cast.HALL), kind: "PLENARY", scopes } as const
    const { id: meetingId } = await db().meeting.create({ data })
    for (const kind of ["NOTICE", "MATERIALS", "NAME_CARDS"])
      await db().task.create({ data: { eventId, meetingId, kind, title: kind, ownerId: ids[cast.CARETAKER] } })
    if (n === 1)
      await db().meetingScope.createMany({
        data: stageOf(ids, cast.SPEAKERS.slice(0, 2)).map((item) => ({ ...item, meetingId, kind: "PERSON" })),
      })
    accepted(await createAndArrangePlan(organiser, eventId, meetingId))
    ids[title] = meetingId
  }
}

async function addLogistics({ organiser, eventId, ids }: Office): Promise<void> {
  const now = clock.now()
  const hotel = { eventId, hotelId: null, name: "云溪宾馆", address: "", phone: "" }
  const { id: hotelId } = accepted(await saveHotel(organiser, hotel, now))
  const numbers = `${cast.BEDROOMS[0]}-${cast.BEDROOMS.at(-1)}`
  accepted(await saveRooms(organiser, saveRoomsInput.parse({ eventId, hotelId, numbers, beds: 1 }), now))
  for (const { id, number } of await db().hotelRoom.findMany()) ids[number] = id
  const nights = { arrivesOn: "2027-01-11", leavesOn: DAYS[2] }
  accepted(await saveGroupNeed(organiser, { eventId, groups: ["DEPUTY"], ...nights }, now))
  const runs = { create: cast.PLENARIES.map((title) => ({ meetingId: ids[title], ...cast.BUS_RUN })) }
  for (const name of cast.BUSES)
    ids[name] = (await db().bus.create({ data: { eventId, name, stop: hotel.name, seats: 19, runs } })).id
  await db().bus.update({ where: { id: ids[cast.BUSES[0]] }, data: { driverName: cast.DRIVERS[0] } })
  for (const [n, name] of cast.DEPUTIES.entries()) {
    await db().stay.create({ data: { participationId: ids[name], roomId: ids[cast.BEDROOMS[n]], bed: 1, ...nights } })
    await db().busRider.create({ data: { participationId: ids[name], busId: ids[cast.BUSES[n % 2]] } })
  }
  for (const [n, name] of cast.MEALS.entries()) {
    const span = { startsAt: at(DAYS[n], STARTS[name]), endsAt: at(DAYS[n], ["13:29", "19:29"][n]) }
    const data = { eventId, name, place: cast.CANTEENS[0], categories: ["DEPUTY"], ...span }
    ids[name] = (await db().sitting.create({ data })).id
  }
}

async function addWork({ organiser, eventId, ids }: Office): Promise<void> {
  await db().dutyMember.createMany({ data: cast.STAFF.map((name) => ({ participationId: ids[name], role: "staff" })) })
  for (const [n, key] of cast.SHIFTS.entries()) {
    const holderId = ids[cast.STAFF[n]]
    const span = { from: `${DAYS[n]}T${STARTS[key]}`, to: `${DAYS[n]}T22:29` }
    const shift = saveShiftInput.parse({ eventId, shiftId: null, role: "staff", holderId, ...span })
    accepted(await saveShift(organiser, shift, clock.now()))
    ids[key] = (await db().dutyShift.findFirstOrThrow({ where: { holderId } })).id
  }
  await press(organiser, createTaskAction, taskForm(eventId, ids[cast.STAFF[0]], STARTS[cast.TASK]))
}

/** Each shift has two members of staff, one deputy and an open place. */
async function addRota({ organiser, eventId, ids }: Office): Promise<void> {
  const now = clock.now()
  accepted(await addHelpers(organiser, { eventId, personIds: cast.HELPERS.map((name) => ids[name]), lines: "" }, now))
  const shifts = [
    { day: DAYS[0], end: "08:59", place: cast.POST_PLACES[0] },
    { day: DAYS[2], end: "12:59", place: cast.POST_PLACES[1] },
    { day: DAYS[1], end: "15:29", meetingId: ids[cast.DEBATES[0]] },
  ]
  for (const [n, { day, end, ...where }] of shifts.entries()) {
    const post = cast.POSTS[n]
    const form = { eventId, post, needed: 4, from: `${day}T${STARTS[post]}`, to: `${day}T${end}`, ...where }
    const [shiftId] = accepted(await saveRotaShift(organiser, saveRotaShiftInput.parse(form), now)).ids
    for (const name of [cast.STAFF[n], cast.STAFF[(n + 1) % 3], cast.UNLUCKY[n]])
      accepted(await addHolder(organiser, { eventId, shiftId, personId: ids[name], fromShiftId: null }, now))
  }
  accepted(await sendRota(organiser, { eventId }, now))
}

export const taskForm = (eventId: string, ownerId: string, time: string): object => ({
  eventId,
  title: cast.TASK,
  meetingId: null,
  ownerId,
  standard: "",
  helperIds: [],
  priority: 2,
  dueAt: at(DAYS[2], time).toISOString(),
})

/** Asks for the week's one car ride, or changes it, and finds it a car. */
export async function bookCar({ organiser, ids, personIds }: Office, rider: string, time: string): Promise<void> {
  const known = await db().carRequest.findFirst()
  const way = { fromId: ids.县政府, toId: ids.东山镇, shape: "ONE_WAY", day: "2027-01-15", time, purpose: "调研" }
  const form = { ...way, requestId: known?.id, revision: known?.revision, riderIds: [personIds[rider]] }
  const { requestId } = accepted(await submitRequest(organiser, requestFormInput.parse(form), clock.now()))
  if ((await db().tripStop.count({ where: { requestId, trip: { state: "PLANNED" } } })) === 0)
    accepted(await inTransaction((tx) => dispatchRequests(tx, organiser, [requestId], clock.now())))
}

async function callSmallMeeting({ organiser, ids, personIds }: Office): Promise<void> {
  const title = cast.SMALL_MEETING
  const { meetingId } = await press(organiser, holdMeetingAction, {
    title,
    day: "2027-01-16",
    from: STARTS[title],
    to: "17:59",
    roomId: ids[cast.ROOMS[3]],
    personIds: cast.DEPUTIES.slice(0, 5).map((name) => personIds[name]),
  })
  await press(organiser, sendMeetingNoticeAction, { meetingId })
  ids[title] = meetingId
}

export const VISIT_DAY = "2027-01-15"

/** An approved reception after the session, with one guest, one host and one stop. */
async function addVisit({ organiser, ids, personIds }: Office): Promise<void> {
  const now = clock.now()
  const fields = { kind: "reception", unit: "临江市人大", purpose: "考察", startsOn: VISIT_DAY }
  const { eventId } = accepted(await createVisit(organiser, createVisitInput.parse(fields), now))
  const stop = { eventId, title: cast.STOP, place: cast.STOP_PLACES[0], day: VISIT_DAY, from: STARTS[cast.STOP] }
  accepted(await saveStop(organiser, stopInput.parse({ ...stop, revision: 0, to: "11:59" }), now))
  for (const people of [
    { side: "guest", names: cast.GUEST },
    { side: "host", personIds: [personIds[cast.HOSTS[0]]] },
  ])
    accepted(await addVisitPeople(organiser, addPeopleInput.parse({ eventId, ...people }), now))
  const letter = { eventId, kind: "letter", number: "第12号", datedOn: "2027-01-04", guests: 1 }
  accepted(await saveLetter(organiser, letterInput.parse(letter), now))
  const seen = visitMark((await visitFor(organiser, eventId, now)).visit)
  const approval = { eventId, seen, opinion: "", approverName: "韩秋实", decidedOn: "2027-01-08" }
  accepted(await enterPaperApproval(organiser, approval, now))
  ids.visit = eventId
}

export async function makeOffice(): Promise<Office> {
  const event = { title: "县人大二次会议", shortTitle: "二次会议", startsOn: DAYS[0], endsOn: DAYS[2] }
  const { id: eventId } = await db().event.create({ data: event })
  const member = { eventId, mustChangePassword: false }
  const users = {
    organiser: await makeUser("organiser", "ORGANISER", member),
    second: await makeUser("second", "ORGANISER", member),
    checker: await makeUser("checker", "CHECKER", member),
    admin: await makeUser("admin", "ADMINISTRATOR", member),
  }
  await db().session.createMany({ data: Object.values(users).map(({ id }) => ({ id, userId: id })) })
  const places = await smallFleet("2027-01-01", users.organiser.id, users.checker.id)
  const office: Office = { ...users, eventId, ids: Object.fromEntries(places), personIds: {} }
  // Nothing connects to this address: the outbox is drained into a list.
  const mail = { kind: "mail", on: true, url: "smtp://localhost:1", sign: "office@example.cn" }
  accepted(await saveChannel(users.admin, saveChannelInput.parse(mail), clock.now()))
  for (const prepare of [addPeople, addMeetings, addLogistics, publishDraft, addWork, addRota, callSmallMeeting])
    await prepare(office)
  await addVisit(office)
  accepted(
    await linkTokensFor(
      users.organiser,
      eventId,
      cast.UNLUCKY.map((name) => office.ids[name]),
    ),
  )
  await bookCar(office, cast.UNLUCKY[0], STARTS.car)
  return office
}
