import { randomUUID } from "node:crypto"
import { beforeAll, expect, it } from "vitest"
import { endSessions } from "@/lib/core/accounts/store/access"
import { resetPassword } from "@/lib/core/accounts/store/accounts"
import { endOtherSessions, endOwnSession, openSession, signOut } from "@/lib/core/accounts/store/sessions"
import { addOwnDevice, pairDevice } from "@/lib/day/attendance/store/devices"
import { THE_PROGRAM, type UserActor } from "@/lib/kernel/actor"
import { db, transaction } from "@/lib/platform/db"
import { accepted, published } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { MORNING, type OpeningDay, openingDay } from "./day"

freshDatabase()

let day: OpeningDay
beforeAll(async () => {
  day = await openingDay()
  await db().event.update({ where: { id: day.eventId }, data: { endsOn: "2999-01-01" } })
})

const signIn = (user: UserActor): Promise<string> =>
  transaction((tx) => openSession(tx, user.id, { address: null, agent: "", device: "" }))

/** Door staff who have signed in and made their browser a device. */
async function atTheDoor() {
  const staff = await makeUser(randomUUID(), "DOOR", { eventId: day.eventId })
  const sessionId = await signIn(staff)
  const { code } = accepted(await addOwnDevice(staff, { ...day.ask, door: "东门", sessionId }, MORNING))
  const { token } = accepted(await pairDevice(code, "", MORNING))
  return { staff, sessionId, sync: () => day.send(token, []) }
}
type AtTheDoor = Awaited<ReturnType<typeof atTheDoor>>

const ENDED = { refusal: { code: "device_ended" } }

it.each<[string, (door: AtTheDoor) => Promise<unknown>]>([
  ["signing out", ({ sessionId }) => signOut(sessionId)],
  ["ending that sign-in", ({ staff, sessionId }) => endOwnSession(staff, sessionId)],
  ["ending all other sign-ins", async ({ staff }) => endOtherSessions(staff, await signIn(staff))],
  ["an administrator ending all sign-ins", ({ staff }) => endSessions(THE_PROGRAM, staff.id)],
  ["a reset password", ({ staff }) => resetPassword(THE_PROGRAM, staff.id)],
])("a user's own device ends with %s, and the office's devices go on", async (_, end) => {
  const door = await atTheDoor()
  const office = await day.device()
  accepted(await door.sync())
  await end(door)
  expect(await door.sync()).toMatchObject(ENDED)
  accepted(await day.send(office, []))
})

it("it goes on while its user signs in and out elsewhere", async () => {
  const door = await atTheDoor()
  await signOut(await signIn(door.staff))
  expect((await door.sync()).ok).toBe(true)
})

it("it outlasts an idle cookie, until its user signs in again and out", async () => {
  const door = await atTheDoor()
  await db().session.update({ where: { id: door.sessionId }, data: { seenAt: new Date(0) } })
  const again = await signIn(door.staff)
  accepted(await door.sync())
  await signOut(again)
  expect(await door.sync()).toMatchObject(ENDED)
})

it("it is also paired for the next meeting in the same room, to offer that when this one closes", async () => {
  const session = await smallSession("next")
  const { eventId, organiser, opening, debate } = session
  await db().event.update({ where: { id: eventId }, data: { endsOn: "2999-01-01" } })
  const { roomId } = await db().meeting.findUniqueOrThrow({ where: { id: opening } })
  await db().meeting.update({ where: { id: debate }, data: { roomId } })
  await published(session)
  const sessionId = await signIn(organiser)
  accepted(await addOwnDevice(organiser, { eventId, meetingId: opening, door: "东门", sessionId }, MORNING))
  expect((await db().doorDevice.findFirstOrThrow({ where: { eventId } })).meetingIds).toEqual([opening, debate])
})
