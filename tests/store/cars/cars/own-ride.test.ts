// @module-tag long
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest"
import { homeAnswer } from "@/app/_link/home/kept-page"
import { carsPage } from "@/app/p/[link]/cars/cars-page"
import { takeForm } from "@/app/p/[link]/forms/take-form"
import { POST as driverSync } from "@/app/s/[token]/driver/route"
import { sheetOf } from "@/lib/cars/car-accounts/queries/sheets"
import { takeDriverEntry } from "@/lib/cars/car-accounts/store/driver"
import { setDriverLink } from "@/lib/cars/car-accounts/store/driver-links"
import { breakText } from "@/lib/cars/car-accounts/templates/words"
import { requestsOf } from "@/lib/cars/cars/queries/requests"
import { ownRequestInput } from "@/lib/cars/cars/schema/request"
import { returnRequest, withdrawRequest } from "@/lib/cars/cars/store/ask"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { askOwnCar, leaveOwnRide } from "@/lib/cars/cars/store/own"
import { changeRequest } from "@/lib/cars/cars/store/requests"
import { actorOfLink, standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { decidePresence } from "@/lib/core/leave/store/decide"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting, reinstateMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { at, type CarOffice, carOffice } from "@/tests/support/cars/desk"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

afterAll(() => {
  vi.restoreAllMocks()
})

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

const textOf = async (page: Response): Promise<string> => (await page.text()).replace(/(<[^>]*>)+/g, " ")
const homeAt = (path: string): Promise<Response> => homeAnswer(path, new Request(`http://localhost${path}`))

/** Somebody who is invited for 09:30, and has asked on their phone for a car to this place at 08:30. */
async function riderTo(place: string, day: string, more: object = {}) {
  const { id: personId } = await db().person.create({ data: { name: "覃桂芳" } })
  const form = { title: "公路座谈会", day, from: "09:30", to: "11:30", roomId, personIds: [personId] }
  const { meetingId } = accepted(await holdMeeting(admin, holdInput.parse(form), NOW))
  accepted(await sendMeetingNotice(admin, { meetingId }, NOW))
  accepted(await issueStandingLink(admin, { personId }, NOW))
  const [{ path }] = await standingLinksFor(admin, { personId })
  const rider = { ...actorOfLink(await standingLinkByToken(path.slice(3))), personId }
  const ends = { fromId: office.places.get("县人大机关"), toId: office.places.get(place) }
  const asked = ownRequestInput.parse({ ...ends, day, time: "08:30", shape: "ONE_WAY", purpose: "开会", ...more })
  accepted(await askOwnCar(rider, asked, NOW))
  const request = async () => (await requestsOf(db(), { riders: { some: { personId } } }))[0]
  return {
    meetingId,
    request,
    rider,
    path,
    home: async () => textOf(await homeAt(path)),
    cars: async () => textOf(await carsPage({ rider, home: path }, null)),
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

test("a ride is cancelled with its meeting, and comes back when that is restored", async () => {
  const { request, meetingId } = await riderTo("县政府", "2027-03-30")
  const seen = async () => ({ meetingId, revision: (await smallMeetingFor(admin, meetingId)).meeting.revision })
  const { state } = await request()
  accepted(await editPlan(callOffMeeting)(admin, await seen(), NOW))
  expect((await request()).state).not.toBe(state)
  accepted(await editPlan(reinstateMeeting)(admin, await seen(), NOW))
  expect((await request()).state).toBe(state)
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
  await db().user.update({ where: { id: office.dispatcher.id }, data: { personId: own.id } })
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

/** The same with a car, whose driver has left at seven, ahead of the plan. */
async function fetched(day: string, more: object = {}) {
  const own = await riderTo("东山镇", day, more)
  const { id: requestId } = await own.request()
  await db().carRequest.update({ where: { id: requestId }, data: { state: "APPROVED" } })
  accepted(await inTransaction((tx) => dispatchRequests(tx, office.dispatcher, [requestId], NOW)))
  const { id: tripId, driver } = await db().trip.findFirstOrThrow({
    where: { stops: { some: { requestId, leg: "OUT" } } },
    include: { driver: true },
  })
  const now = at(day, "07:00")
  vi.spyOn(clock, "now").mockReturnValue(now)
  onTestFinished(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
  accepted(await issueStandingLink(admin, { personId: driver.personId }, now))
  const [{ path }] = await standingLinksFor(admin, { personId: driver.personId })
  const phone = { id: driver.id, name: "司机", linkId: "link" }
  const tap = async (deed: object) =>
    accepted(await takeDriverEntry(phone, { nonce: newId(), at: now, deed: { tripId, ...deed } }, now))
  await tap({ kind: "out", km: 1000 })
  return {
    ...own,
    now,
    tap,
    tick: (boards: boolean) => tap({ kind: "tick", requestId, leg: "OUT", boards }),
    leave: () => leaveOwnRide(own.rider, { requestId }, now),
    trip: () => sheetOf(db(), tripId),
    driversHome: async () => textOf(await homeAt(path)),
  }
}

test("a driver whose only rider cancels after he has left is told to turn back, and the register says so", async () => {
  const { leave, driversHome, trip, tap } = await fetched("2027-03-17")
  accepted(await leave())
  expect.soft(await driversHome()).toMatch(/接送覃桂芳的任务已取消，不必前往，请返回/)
  expect.soft(await driversHome()).not.toMatch(/接送。|从接人/)
  expect.soft(breakText(wordsFor("zh-CN", "carAccounts"), await trip(), "zh-CN")).toBe("出车后任务取消")
  await tap({ kind: "notOut" })
  expect((await trip()).state, "a car that never left has nothing to drive").toBe("CANCELLED")
})

test("a ride that has begun is neither cancelled nor given to another, and both pages say the same", async () => {
  const { request, leave, tick, tap, cars, home, now } = await fetched("2027-03-18")
  const { id: requestId, revision } = await request()
  const tries = async () =>
    [
      await leave(),
      await withdrawRequest(office.dispatcher, { requestId, revision }, now),
      await returnRequest(office.dispatcher, { requestId, revision, reason: "无车" }, now),
      await inTransaction((tx) => changeRequest(tx, admin, { requestId, riderIds: [office.leaderIds[0]] }, now)),
    ].map(codeOf)
  expect(await cars()).toContain("不用车了")
  await tick(true)
  expect(await tries()).toEqual(Array(4).fill("car_request_driven"))
  expect(await cars()).toContain("已上车")
  expect(await cars()).not.toContain("不用车了")
  expect(await home()).toContain("乘车前往东山镇")
  await tick(false)
  expect(await cars()).toContain("已结束")
  expect(await home()).not.toContain("乘车前往东山镇")
  await tap({ kind: "in", km: 1040, extraFen: 0 })
  expect(await tries()).toEqual(Array(4).fill("car_request_driven"))
})

test("somebody who has been taken there gives up only the way back", async () => {
  const { request, leave, tick, cars } = await fetched("2027-03-19", { shape: "RETURN", backTime: "15:00" })
  await tick(false)
  expect.soft(await cars()).toContain("返程不用车了")
  accepted(await leave())
  const { id: requestId, ...left } = await request()
  expect(left).toMatchObject({ state: "APPROVED", shape: "ONE_WAY", backAt: null })
  const trip = { state: { not: "CANCELLED" } }
  expect(await db().tripStop.count({ where: { requestId, leg: "BACK", trip } })).toBe(0)
})

test("a ride that stays behind its meeting has one time on every page, and its rider is warned once", async () => {
  const { request, move, home, cars } = await riderTo("东山镇", "2027-03-22", { timeIs: "arrive" })
  expect.soft(await cars()).toContain("08:30 前到达")
  const { id } = await request()
  await db().carRequest.update({ where: { id }, data: { state: "APPROVED" } })
  accepted(await inTransaction((tx) => dispatchRequests(tx, office.dispatcher, [id], NOW)))
  const warnings = () => db().auditEntry.count({ where: { subjectId: id, action: "car_request.warn" } })
  await move()
  expect(await home()).toMatch(/08:00 的用车未随会议调整.*我的用车/)
  expect(await warnings()).toBe(1)
})

test("saying yes to the new time of a meeting puts the news of it away", async () => {
  const { move, path, home } = await riderTo("县政府", "2027-03-23")
  await move()
  expect(await home()).toMatch(/09:30.*14:30/)
  const [, link, recipientId] = /\/p\/([\w-]+)\/n\/([\w-]+)/.exec(await (await homeAt(path)).text())
  const fields = async () => ({ version: 2, recipientId, answer: "ATTEND" })
  await takeForm(new Request("http://localhost", { method: "POST" }), { link, form: "answer" }, fields)
  expect(await home()).not.toMatch(/09:30/)
})

test("refused leave is said once on the home, which asks for the answer again", async () => {
  const { path, home, rider } = await riderTo("县政府", "2027-03-24")
  const [, link, recipientId] = /\/p\/([\w-]+)\/n\/([\w-]+)/.exec(await (await homeAt(path)).text())
  const answer = (fields: object) =>
    takeForm(new Request("http://localhost", { method: "POST" }), { link, form: "answer" }, async () => ({
      version: 1,
      recipientId,
      ...fields,
    }))
  await answer({ answer: "LEAVE", reason: "出差" })
  const { id } = await db().presence.findFirstOrThrow({ where: { participation: { personId: rider.personId } } })
  accepted(await decidePresence(admin, id, { decision: "REFUSED", note: "须到会" }, NOW))
  expect.soft((await home()).match(/未获批准/g)).toHaveLength(1)
  expect(await home()).toMatch(/ 出席 /)
  await answer({ answer: "ATTEND" })
  expect(await home()).not.toMatch(/未获批准| 出席 /)
})

test("a meeting from which somebody is excused is not called their next one", async () => {
  const { path, home, rider } = await riderTo("县政府", "2027-03-25")
  const [, link, recipientId] = /\/p\/([\w-]+)\/n\/([\w-]+)/.exec(await (await homeAt(path)).text())
  const fields = async () => ({ version: 1, recipientId, answer: "LEAVE", reason: "出差" })
  await takeForm(new Request("http://localhost", { method: "POST" }), { link, form: "answer" }, fields)
  expect(await home()).toContain("下一场")
  const { id } = await db().presence.findFirstOrThrow({ where: { participation: { personId: rider.personId } } })
  accepted(await decidePresence(admin, id, { decision: "APPROVED", note: "" }, NOW))
  expect.soft(await home()).not.toContain("下一场")
  expect(await home()).toMatch(/您已请假.*公路座谈会.*请假已批准/s)
})

test("a standing link gives a small meeting's contact only while that meeting is next", async () => {
  const { home, rider } = await riderTo("县政府", "2027-03-26")
  await db().$executeRaw`UPDATE "Event" SET settings = settings || '{"contactPhone": "8456"}' WHERE kind = 'meeting'`
  expect(await home()).toMatch(/下一场.*8456/s)
  const { eventId } = await db().participation.findFirstOrThrow({
    where: { personId: rider.personId, event: { kind: "meeting" } },
  })
  const { id: meetingId, revision } = await db().meeting.findFirstOrThrow({ where: { eventId } })
  accepted(await callOffMeeting(admin, { meetingId, revision }, NOW))
  expect(await home()).not.toMatch(/有事请拨.*8456/s)
})
