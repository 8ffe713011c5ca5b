import { expect, test } from "vitest"
import { db } from "@/lib/platform/db"
import { seatingPlanFor } from "@/lib/seating/queries/plan"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { dinnerInput } from "@/lib/workflows/start/schema"
import { addDinner } from "@/lib/workflows/start/store/dinner"
import { createSession } from "@/lib/workflows/start/store/session"
import { conference } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"

freshDatabase({ forEachTest: true })

async function withGuests() {
  const { actor, eventId, addPeople } = await conference()
  accepted(await addPeople("Name,Table\nAda Quill,Kestrel Law\nBen Rook,Kestrel Law\nCara Lind,"))
  const { startsOn: day } = await db().event.findUniqueOrThrow({ where: { id: eventId } })
  const add = (fields) =>
    editPlan(addDinner)(
      actor,
      dinnerInput.parse({ eventId, title: "Gala", day, from: "19:00", to: "00:30", ...fields }),
    )
  return { actor, eventId, add }
}

test("a guest list leads to a dinner with its room, its guests and their tables", async () => {
  const { actor, eventId, add } = await withGuests()
  const { meetingId } = accepted(await add({ roomName: "Ballroom" }))
  const { plan, attending, hallName } = await seatingPlanFor(actor, eventId, meetingId)
  expect([hallName, attending]).toEqual(["Ballroom", 3])
  expect(plan.geometry.tables.map(({ name }) => name)).toEqual(["Kestrel Law", undefined])
})

test("a refused dinner leaves no room behind", async () => {
  const { add } = await withGuests()
  const rooms = await db().room.count()
  expect((await add({})).refusal.code).toBe("dinner_needs_room")
  expect((await add({ roomName: "Ballroom", to: "18:00" })).refusal.code).toBe("ends_before_start")
  expect(await db().room.count()).toBe(rooms)
})

test("the room of a dinner is at the venue that the event was created with", async () => {
  const { actor } = await conference()
  const day = "2027-03-02"
  const details = { title: "Gala", shortTitle: "", startsOn: day, endsOn: day, zone: "Europe/London" }
  const venue = { name: "Grand Hotel", address: "1 Quay Street" }
  const { eventId } = accepted(await createSession(actor, { ...details, venue }))
  const dinner = dinnerInput.parse({ eventId, title: "Gala", day, from: "19:00", to: "23:00", roomName: "Ballroom" })
  accepted(await editPlan(addDinner)(actor, dinner))
  expect(await db().venue.findMany({ where: { rooms: { some: { name: "Ballroom" } } } })).toMatchObject([venue])
})
