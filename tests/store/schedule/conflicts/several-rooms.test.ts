import { expect, test } from "vitest"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { moveMeetings } from "@/lib/core/meetings/store/move"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { deleteRoom } from "@/lib/core/venues/store/room-life"
import { db } from "@/lib/platform/db"
import { pendingApprovals } from "@/lib/schedule/bookings/queries/approvals"
import { doorView } from "@/lib/schedule/bookings/queries/door"
import { askForRoom, confirmRoom } from "@/lib/schedule/bookings/store/confirmations"
import { findingsFor } from "@/lib/schedule/conflicts/queries/findings"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { copyEvent } from "@/lib/workflows/event-file/store/import"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { conference, NOW, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { ask, event, ledger, minutesAt, room } from "@/tests/store/core/meetings/stage"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()

async function stage() {
  const { eventId, actor } = await event()
  const [a, b, c] = [await room(), await room(), await room()]
  const make = (title: string, span: string, roomId: string, otherRoomIds: string[] = []) =>
    editPlan(createMeeting)(actor, ask(eventId, title, span, roomId, { otherRoomIds }))
  const { id } = accepted(await make("大会", "09:00-10:00", a, [b]))
  const stored = () => db().meeting.findUniqueOrThrow({ where: { id } })
  const move = async (roomId: string | null, time: string) => {
    const from = minutesAt(time)
    const moves = [{ meetingId: id, revision: (await stored()).revision, roomId, from, to: from + 60 }]
    return editPlan(moveMeetings)(actor, { eventId, moves })
  }
  return { eventId, actor, a, b, c, id, make, stored, move }
}

test("every room of a session is held, refuses others, and follows its moves and their undoing", async () => {
  const { eventId, actor, a, b, c, make, stored, move } = await stage()
  const held = async () =>
    (await Promise.all([a, b, c].map(ledger))).map((holds) => holds.filter((hold) => hold.startsWith("大会")).join())
  expect(await held()).toEqual(["大会 540-600", "大会 540-600", ""])
  expect(await make("小会", "09:30-10:30", b)).toMatchObject({ refusal: { code: "room_taken", by: "大会" } })
  accepted(await make("小会", "11:00-12:00", b))
  expect(await move(a, "11:00")).toMatchObject({ refusal: { code: "room_taken", by: "小会" } })
  accepted(await move(b, "09:00"))
  expect(await stored()).toMatchObject({ roomId: b, otherRoomIds: [a] })
  accepted(await move(c, "14:00"))
  expect(await held()).toEqual(["大会 840-900", "", "大会 840-900"])
  const { made } = accepted(await move(null, "14:00"))
  expect(await held()).toEqual(["", "", ""])
  accepted(await editPlan(undoOrRedo)(actor, { eventId, stepId: made.step.id, redo: false }))
  expect(await held()).toEqual(["大会 840-900", "", "大会 840-900"])
})

test("a room that is only an other room cannot be deleted, and comes along in a copy of the event", async () => {
  const { eventId, a, b } = await stage()
  const administrator = await makeUser("copier", "ADMINISTRATOR")
  await db().occupancy.deleteMany({ where: { eventId } })
  expect(await deleteRoom(administrator, { roomId: b })).toMatchObject({ refusal: { code: "room_in_use" } })
  const copy = accepted(await copyEvent(administrator, { eventId, title: "下一次", startsOn: "2028-01-12" }, NOW))
  expect(await db().meeting.findMany({ where: { eventId: copy.eventId } })).toMatchObject([
    { roomId: a, otherRoomIds: [b] },
  ])
  expect(await ledger(b)).toHaveLength(1)
})

test("the keeper of an other room is asked for it, and approves it", async () => {
  const { eventId, actor, b, id } = await stage()
  const keeper = await makeUser("keeper", "CLERK")
  await db().room.update({ where: { id: b }, data: { needsApproval: true, keeperId: keeper.id } })
  const unapproved = async () =>
    (await findingsFor(actor, eventId)).findings.filter(({ finding }) => finding.kind === "room_unconfirmed")
  expect(await unapproved()).toMatchObject([{ finding: { roomId: b } }])
  accepted(await askForRoom(actor, { eventId, meetingId: id }, NOW))
  const [waiting] = (await pendingApprovals(keeper, minutesAt("08:00"))).meetings
  expect(waiting).toMatchObject({ meetingId: id, roomId: b })
  accepted(await confirmRoom(keeper, { ...waiting, approve: true, note: "" }, NOW))
  expect(await unapproved()).toEqual([])
})

test("a change of only the other rooms is published, named to attendees, and held as published until then", async () => {
  const { actor, eventId, addPeople, addProgramme, publish, unpublished, delegateOf, idOf } = await conference()
  accepted(await addPeople("Name,Email\nAnn Lee,ann@example.org"))
  await addProgramme()
  await publish()
  const studio = (await db().room.findFirstOrThrow({ where: { name: "Studio" } })).id
  const setOtherRooms = async (otherRoomIds: string[]) => {
    const { id, title, kind, roomId, revision, scopeText } = await db().meeting.findFirstOrThrow({
      where: { eventId, title: "Keynote" },
    })
    const fields = ask(eventId, title, "09:30-10:30", roomId, { day: THURSDAY, kind, scopeText, otherRoomIds })
    accepted(await editPlan(updateMeeting)(actor, { ...fields, meetingId: id, revision }))
  }
  await setOtherRooms([studio])
  expect(await unpublished()).toEqual(["place"])
  await publish()
  const { entries } = await ownPart(await delegateOf("Ann Lee"))
  expect(entries.find(({ title }) => title === "Keynote")?.room).toBe("Hall + Studio")
  const told = await db().noticeRecipient.findFirstOrThrow({
    where: { participationId: await idOf("Ann Lee") },
    orderBy: { id: "desc" },
  })
  expect(JSON.stringify(told.changes)).toMatch(/room_changed/)
  const atDoor = async () => (await doorView(studio, new Date(`${THURSDAY}T10:00:00Z`)))?.current
  expect(await atDoor()).toMatchObject({ title: "Keynote" })
  await setOtherRooms([])
  expect(await atDoor()).toMatchObject({ kind: "MEETING" })
  await publish()
  expect(await atDoor()).toBeNull()
})
