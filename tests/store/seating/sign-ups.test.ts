import { expect, test } from "vitest"
import { importRoomsFile, importRosterFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { must } from "@/lib/cli/demo/must"
import { db } from "@/lib/platform/db"
import { findingsFor } from "@/lib/schedule/conflicts/queries/findings"
import { previewMove } from "@/lib/schedule/conflicts/queries/preview-move"
import { createAndArrangePlan } from "@/lib/seating/store/plan"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { createSession } from "@/lib/workflows/start/store/session"
import { freshDatabase } from "@/tests/support/database"
import { NEW_YORK } from "@/tests/support/office-profile"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const SCHEDULE = `Date,Start,End,Session,Room
2027-03-02,9:00,10:00,Opening Plenary,Hall
2027-03-02,11:00,12:00,Maps,Hall
2027-03-02,14:00,15:00,Outlook,Hall
2027-03-02,18:00,20:00,Gala Dinner,Hall`

test.each([true, false])("sign-ups decide who is seated (list first: %s)", async (isListFirst) => {
  await saveOfficeProfile(NEW_YORK)
  const day = isListFirst ? "2027-03-02" : "2027-03-09"
  const actor = await makeUser(`organiser${isListFirst}`, "ORGANISER")
  const details = { title: "Forum", shortTitle: "", startsOn: day, endsOn: day, zone: NEW_YORK.zone }
  const { eventId } = must("event", await createSession(actor, details))
  const importList = async (answer: string): Promise<void> => {
    const list = `Name,Email,Workshop,Dinner\nAnn Young,a@example.org,Maps,Yes\nTom Reed,t@example.org,,Yes\nEve Hill,e@example.org,,${answer}`
    must("list", await editPlan(importRosterFile)(actor, eventId, Buffer.from(list), "people.csv"))
  }
  const seated = (title: string): Promise<number> =>
    db().seatAssignment.count({ where: { plan: { meeting: { eventId, title } } } })
  must("rooms", await importRoomsFile(actor, Buffer.from("场馆,会场,容量,布局\nInn,Hall,40,Theatre"), "rooms.csv"))
  if (isListFirst) await importList("Yes")
  must(
    "schedule",
    await importScheduleFile(actor, eventId, Buffer.from(SCHEDULE.replaceAll("2027-03-02", day)), "agenda.csv"),
  )
  await importList("No")
  expect(must("seats", await seatEverybody(actor, { eventId }))).toEqual({ meetings: 2 })
  expect(await seated("Gala Dinner")).toBe(2)

  const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { eventId, title: "Outlook" } })
  expect((await findingsFor(actor, eventId))?.findings).toEqual([])
  const move = { eventId, meetingId, from: 30_066_720, to: 30_066_780, roomId: null, family: false }
  expect(must("move", await previewMove(actor, move)).people).toHaveLength(3)
  must("open session", await seatEverybody(actor, { eventId, meetingId }))
  expect(await seated("Outlook")).toBe(3)

  for (const [answer, diners] of [
    ["Yes", 3],
    ["No", 2],
  ] as const) {
    await importList(answer)
    expect([await seated("Gala Dinner"), await seated("Outlook")]).toEqual([diners, 3])
  }
})

test("parallel workshops, lunch, a break, a reception and a tour are seated only on request", async () => {
  await saveOfficeProfile(NEW_YORK)
  const actor = await makeUser("planner", "ADMINISTRATOR")
  const details = {
    title: "Study day",
    shortTitle: "",
    startsOn: "2027-03-16",
    endsOn: "2027-03-16",
    zone: NEW_YORK.zone,
  }
  const { eventId } = must("event", await createSession(actor, details))
  const list =
    "Name,Email,Workshop\nIda Moss,i@example.org,Maps\nJon Bell,j@example.org,Maps\nKim Rowe,k@example.org,Coins"
  must("list", await importRosterFile(actor, eventId, Buffer.from(list), "people.csv"))
  const schedule = `Date,Start,End,Session,Room,Attendees
2027-03-16,9:00,10:00,Opening,Atrium,Everyone
2027-03-16,11:00,12:00,Maps,Atrium,
2027-03-16,11:00,12:00,Coins,Studio,
2027-03-16,10:00,11:00,Morning break,Atrium,Everyone
2027-03-16,12:30,13:30,Lunch,Atrium,Everyone
2027-03-16,17:00,18:00,Drinks reception,Atrium,Everyone
2027-03-16,14:00,15:00,Guided tour,Maritime Museum,Everyone`
  must("schedule", await importScheduleFile(actor, eventId, Buffer.from(schedule), "agenda.csv"))
  expect(must("seats", await seatEverybody(actor, { eventId }))).toEqual({ meetings: 1 })
})

test("in a room without a layout, a dinner gets tables and the talks get no numbered seats", async () => {
  await saveOfficeProfile(NEW_YORK)
  const actor = await makeUser("host", "ADMINISTRATOR")
  const details = {
    title: "Gala day",
    shortTitle: "",
    startsOn: "2027-03-23",
    endsOn: "2027-03-23",
    zone: NEW_YORK.zone,
  }
  const { eventId } = must("event", await createSession(actor, details))
  const list = "Name,Email\nLea Fox,l@example.org\nMax Orr,m@example.org"
  must("list", await importRosterFile(actor, eventId, Buffer.from(list), "people.csv"))
  must("rooms", await importRoomsFile(actor, Buffer.from("Room,Capacity\nOld Barn,120"), "rooms.csv"))
  const schedule = `Date,Start,End,Session,Room,Attendees
2027-03-23,9:00,10:00,Opening,Old Barn,Everyone
2027-03-23,19:00,21:00,Dinner,Old Barn,Everyone`
  must("schedule", await importScheduleFile(actor, eventId, Buffer.from(schedule), "agenda.csv"))
  expect(must("seats", await seatEverybody(actor, { eventId }))).toEqual({ meetings: 1 })
  expect(must("again", await seatEverybody(actor, { eventId }))).toEqual({ meetings: 0 })
  expect(await db().seatAssignment.count({ where: { plan: { meeting: { eventId, title: "Dinner" } } } })).toBe(2)
  const hall = await db().hall.findFirstOrThrow({ where: { name: "Old Barn" } })
  expect(hall.description).toHaveProperty("sections.0.layout.kind", "round")
})

test("in a room with a layout, the talks get seats although its dinner was seated first", async () => {
  await saveOfficeProfile(NEW_YORK)
  const actor = await makeUser("steward", "ADMINISTRATOR")
  const details = {
    title: "Prize day",
    shortTitle: "",
    startsOn: "2027-03-30",
    endsOn: "2027-03-30",
    zone: NEW_YORK.zone,
  }
  const { eventId } = must("event", await createSession(actor, details))
  must("list", await importRosterFile(actor, eventId, Buffer.from("Name\nNia Poe\nOwen Ray"), "people.csv"))
  must("rooms", await importRoomsFile(actor, Buffer.from("Room,Capacity,Layout\nLoft,40,Banquet"), "rooms.csv"))
  const schedule = `Date,Start,End,Session,Room,Attendees
2027-03-30,9:00,10:00,Opening,Loft,Everyone
2027-03-30,19:00,21:00,Dinner,Loft,Everyone`
  must("schedule", await importScheduleFile(actor, eventId, Buffer.from(schedule), "agenda.csv"))
  const dinner = await db().meeting.findFirstOrThrow({ where: { eventId, title: "Dinner" } })
  must("dinner", await createAndArrangePlan(actor, eventId, dinner.id))
  expect(must("seats", await seatEverybody(actor, { eventId }))).toEqual({ meetings: 1 })
})
