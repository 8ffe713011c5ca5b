// @module-tag long
import { expect, test } from "vitest"
import { importRoomsFile, importRosterFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { eventFor } from "@/lib/core/events/queries/access"
import { updateMeetingInput } from "@/lib/core/meetings/schema"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { db } from "@/lib/platform/db"
import { seatingPlanFor } from "@/lib/seating/queries/plan"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { publishDraft } from "@/lib/workflows/review/store/submit"
import { createSession } from "@/lib/workflows/start/store/session"
import { freshDatabase } from "@/tests/support/database"
import { makeChange, undoAndReview } from "@/tests/support/late-change"
import { LONDON } from "@/tests/support/office-profile"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"
import { makeUser } from "@/tests/support/users"
import { accepted } from "../publishing/flow"

freshDatabase({ forEachTest: true })

const NOW = new Date("2027-01-04T09:00:00Z")
const PEOPLE = `Name,Ticket type,Workshop,Dinner
Ann Young,Both days,Maps,Yes
Tom Reed,Both days,Maps,Yes
Eve Hill,Both days,Coins,Yes
Ida Moss,,Coins,Yes
Liam Hart,Friday only,,No`
const PROGRAMME = `Date,Start,End,Session,Room
2027-01-14,09:30,10:30,Keynote,Hall
2027-01-14,11:00,12:00,Maps,Hall
2027-01-14,11:00,12:00,Coins,Studio
2027-01-14,14:00,15:00,Panel,Hall
2027-01-14,19:00,21:00,Dinner,Refectory
2027-01-15,11:00,12:00,Closing plenary,Hall`

async function conference(isListFirst = true, people = PEOPLE) {
  await saveOfficeProfile(LONDON)
  const actor = await makeUser("planner", "ADMINISTRATOR")
  const details = { title: "Forum", shortTitle: "", startsOn: "2027-01-14", endsOn: "2027-01-15", zone: LONDON.zone }
  const { eventId } = accepted(await createSession(actor, details))
  const event = async () => (await eventFor(actor, eventId)).event
  const add = async (list: string) =>
    accepted(await editPlan(importRosterFile)(actor, eventId, Buffer.from(list), "people.csv"))
  accepted(await importRoomsFile(actor, Buffer.from("Room,Capacity\nHall,90\nStudio,50\nRefectory,60"), "rooms.csv"))
  if (isListFirst) await add(people)
  accepted(await importScheduleFile(actor, eventId, Buffer.from(PROGRAMME), "programme.csv"))
  if (!isListFirst) await add(people)
  accepted(await seatEverybody(actor, { eventId }))
  const { draftRevision } = await event()
  accepted(await publishDraft(actor, { eventId, draftRevision, number: 1, answerBy: null }, NOW))
  return {
    actor,
    eventId,
    add,
    event,
    async publish(number: number) {
      const input = { eventId, draftRevision: (await event()).draftRevision, number, answerBy: null }
      accepted(await publishDraft(actor, input, NOW))
    },
    async schedule(name: string) {
      const { snapshot } = await latestPublished(db(), eventId)
      const { id } = snapshot.people.find((person) => person.name === name)
      return itinerariesOf(snapshot)
        .get(id)
        .map(({ title }) => title)
    },
    async join(name: string, unticked: string[], details?: object) {
      const meetings = await db().meeting.findMany({ where: { title: { in: unticked } } })
      const answers = Object.fromEntries(meetings.map(({ id }) => [`meetings:attends ${id}`, ""]))
      const happened = { what: "joins", name, category: "DEPUTY", diet: "No nuts", details }
      const change = changeInput.parse({ eventId, happened, answers })
      return accepted(await makeChange(actor, change, NOW))
    },
  }
}

test("a newcomer comes on all days, and to the dinner that most have signed up for unless that is unticked", async () => {
  const { actor, eventId, schedule, join } = await conference()
  const { changeId } = await join("Sam Late", [])
  expect(await schedule("Sam Late")).toEqual(["Keynote", "Panel", "Dinner", "Closing plenary"])
  expect(await db().participation.count({ where: { diet: "No nuts", answers: { some: {} } } })).toBe(1)
  accepted(await undoAndReview(actor, { eventId, changeId }, NOW))
  await join("Ruth Adler", ["Dinner"])
  expect(await schedule("Ruth Adler")).toEqual(["Keynote", "Panel", "Closing plenary"])
})

test.each(["Kestrel Law", "Oakline"])("a newcomer sits at the table that the form names: %s", async (tableName) => {
  const list = "Name,Dinner,Table\nAnn Young,Yes,Kestrel Law\nTom Reed,Yes,Oakline\nEve Hill,Yes,\nLiam Hart,No,"
  const { actor, eventId, join } = await conference(true, list)
  await join("Sam Late", [], { unit: "Late Homes", tableName })
  const where = { participation: { person: { name: "Sam Late", unit: "Late Homes" } } }
  const { seatId, plan } = await db().seatAssignment.findFirstOrThrow({ where, include: { plan: true } })
  const { seats, tables } = (await seatingPlanFor(actor, eventId, plan.meetingId)).plan.geometry
  expect(tables.find(({ id }) => id === seats.find((seat) => seat.id === seatId).table).name).toBe(tableName)
})

test("without layouts or a top table, only the dinner is seated, from table 1", async () => {
  const { eventId } = await conference()
  const { seating } = (await latestPublished(db(), eventId)).snapshot
  expect(seating).toHaveLength(1)
  const seats = await db().seatAssignment.findMany()
  expect(seats).toMatchObject(Array(4).fill({ reason: { table: "1" } }))
})

test("narrowing a session frees seats, but a mistyped audience does not", async () => {
  const { actor, eventId } = await conference()
  const seatsFor = async (scopeText: string): Promise<number> => {
    const { id: meetingId, roomId, revision } = await db().meeting.findFirstOrThrow({ where: { title: "Dinner" } })
    const fields = {
      eventId,
      meetingId,
      roomId,
      revision,
      scopeText,
      title: "Dinner",
      kind: "MEAL",
      day: "2027-01-14",
      from: "19:00",
      to: "21:00",
    }
    accepted(await editPlan(updateMeeting)(actor, updateMeetingInput.parse(fields)))
    return db().seatAssignment.count()
  }
  expect(await seatsFor("Mpas")).toBe(4)
  expect(await seatsFor("Maps")).toBe(2)
})

const idOf = async (name: string): Promise<string> =>
  (await db().participation.findFirstOrThrow({ where: { person: { name } } })).id

test.each([
  { what: "substitute", name: "Sam Lee", scope: "event" },
  { what: "leave", scope: "event" },
  { what: "joins", name: "Sam Lee", category: "DEPUTY" },
])("a late change ($what) and its undo publish no other newcomer, seat or removal", async (happened) => {
  const { actor, eventId, add, schedule, publish } = await conference()
  const others = async () => {
    const { snapshot } = await latestPublished(db(), eventId)
    return snapshot.people
      .filter(({ name }) => name !== "Ann Young" && name !== "Sam Lee")
      .map(({ id, name }) => [name, itinerariesOf(snapshot).get(id)])
  }
  await add(`${PEOPLE.replace("Reed,Both days,Maps", "Reed,Both days,Coins")}\nZoe Park,Both days,Coins,Yes`)
  accepted(await deleteParticipants(actor, { eventId, ids: [await idOf("Eve Hill")] }))
  const published = await others()
  expect(published.map(([name]) => name)).toEqual(["Tom Reed", "Eve Hill", "Ida Moss", "Liam Hart"])
  const change = changeInput.parse({ eventId, happened: { ...happened, who: await idOf("Ann Young") } })
  const { changeId } = accepted(await makeChange(actor, change, NOW))
  expect(await others()).toEqual(published)
  accepted(await undoAndReview(actor, { eventId, changeId }, NOW))
  expect(await others()).toEqual(published)
  await publish(4)
  for (const name of ["Zoe Park", "Tom Reed"])
    expect(await schedule(name)).toEqual(["Keynote", "Coins", "Panel", "Dinner", "Closing plenary"])
})
