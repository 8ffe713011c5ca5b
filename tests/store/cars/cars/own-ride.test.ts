import { afterAll, beforeAll, expect, test, vi } from "vitest"
import { homeAnswer } from "@/app/_link/home/kept-page"
import { POST as driverSync } from "@/app/s/[token]/driver/route"
import { setDriverLink } from "@/lib/cars/car-accounts/store/driver-links"
import { requestsOf } from "@/lib/cars/cars/queries/requests"
import { ownRequestInput } from "@/lib/cars/cars/schema/request"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { askOwnCar } from "@/lib/cars/cars/store/own"
import { actorOfLink, standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { at, type CarOffice, carOffice } from "@/tests/support/cars/desk"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

vi.hoisted(() => vi.resetModules())
afterAll(() => {
  vi.restoreAllMocks()
  vi.resetModules()
})
vi.mock("next/headers", () => ({ cookies: async () => new Map(), headers: async () => new Headers() }))

freshDatabase()

const NOW = new Date("2027-03-01T01:00:00Z")
let admin: UserActor
let office: CarOffice
let roomId: string
beforeAll(async () => {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  office = await carOffice()
  admin = await makeUser("own-ride", "ADMINISTRATOR")
  roomId = accepted(await addRoom(admin, { venue: "县政府", layout: "回形", name: "报告厅", capacity: 24 })).id
})

/** Somebody who is invited for 09:30, and has asked on their phone for a car to this place at 08:30. */
async function riderTo(place: string, day: string) {
  const { id: personId } = await db().person.create({ data: { name: "覃桂芳" } })
  const form = { title: "公路座谈会", day, from: "09:30", to: "11:30", roomId, personIds: [personId] }
  const { meetingId } = accepted(await holdMeeting(admin, holdInput.parse(form), NOW))
  accepted(await sendMeetingNotice(admin, { meetingId }, NOW))
  accepted(await issueStandingLink(admin, { personId }, NOW))
  const [{ path }] = await standingLinksFor(admin, { personId })
  const rider = { ...actorOfLink(await standingLinkByToken(path.slice(3))), personId }
  const ends = { fromId: office.places.get("县人大机关"), toId: office.places.get(place) }
  const asked = ownRequestInput.parse({ ...ends, day, time: "08:30", shape: "ONE_WAY", purpose: "开会" })
  accepted(await askOwnCar(rider, asked, NOW))
  const request = async () => (await requestsOf(db(), { riders: { some: { personId } } }))[0]
  return {
    request,
    home: async () =>
      (await (await homeAnswer(path, new Request(`http://localhost${path}`))).text()).replace(/(<[^>]*>)+/g, " "),
    move: async (to: object = { from: "14:30", to: "16:30" }) => {
      const small = await smallMeetingFor(admin, meetingId)
      const change = { meetingId, revision: small.meeting.revision, ...to }
      accepted(await correctMeeting(admin, { ...(await formOfMeeting(admin, small)), ...change }, NOW))
    },
  }
}

test("a ride that somebody has asked for to the place of their meeting follows it", async () => {
  const { request, move } = await riderTo("县政府", "2027-03-09")
  await move()
  expect((await request()).at).toBe(toMinutes(at("2027-03-09", "13:30")))
})

test("a ride to another place stays when the meeting moves, and its rider is warned", async () => {
  const { request, move, home } = await riderTo("东山镇", "2027-03-10")
  await move()
  expect((await request()).at).toBe(toMinutes(at("2027-03-10", "08:30")))
  expect(await home()).toMatch(/08:30 的用车未随会议调整/)
})

test("its rider is warned too when the meeting goes to another day, and not when only its title changes", async () => {
  const { move, home } = await riderTo("东山镇", "2027-03-15")
  await move({ title: "农村公路座谈会" })
  expect.soft(await home()).not.toMatch(/未随会议调整/)
  await move({ day: "2027-03-16" })
  expect(await home()).toMatch(/3月15日.{0,5}08:30 的用车未随会议调整/)
})

test("a home shows the meeting below the ride that comes before it", async () => {
  const { request, home } = await riderTo("县政府", "2027-03-11")
  const { id } = await request()
  await db().carRequest.update({ where: { id }, data: { state: "APPROVED" } })
  accepted(await inTransaction((tx) => dispatchRequests(tx, office.dispatcher, [id], NOW)))
  expect(await home()).toMatch(/下一项.*号车.*下一场.*请假.*公路座谈会.*报告厅/s)
})

test("a driver's phone is given the number that their home names", async () => {
  const { personId } = await db().driver.findFirstOrThrow()
  accepted(await setDriverLink(office.dispatcher, { personId, wanted: true }, NOW))
  const own = await db().person.create({ data: { name: "邱小满", phone: "0731-5550100" } })
  await db().user.update({ where: { id: admin.id }, data: { personId: own.id } })
  const [{ path }] = await standingLinksFor(admin, { personId })
  const headers = { host: "localhost", origin: "http://localhost", "content-type": "application/json" }
  const sync = new Request(`http://localhost${path}/driver`, {
    method: "POST",
    headers,
    body: JSON.stringify({ entries: [], sentAt: +NOW }),
  })
  const answer = await driverSync(sync, { params: Promise.resolve({ token: path.slice(3) }) })
  expect((await answer.json()).view).toMatchObject({ contact: { name: "邱小满", phone: "0731-5550100" } })
})
