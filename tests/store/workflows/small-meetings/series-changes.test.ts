// @module-tag long
import { afterEach, expect, test, vi } from "vitest"
import { db } from "@/lib/platform/db"
import { reviewCorrection } from "@/lib/workflows/editing/store/review-correction"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { previewMeeting } from "@/lib/workflows/small-meetings/queries/preview"
import { previewInput, reviewCorrectionInput } from "@/lib/workflows/small-meetings/schema"
import { expanded } from "@/tests/support/calendar-readers"
import { freshDatabase } from "@/tests/support/database"
import { accepted } from "@/tests/support/small-office"
import { namesOf, shown, weeklyOffice } from "./weekly"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

test("a change of the series leaves moved and cancelled dates, and the past, as they are", async () => {
  const office = await weeklyOffice()
  const { on, edit, cancel, deliver, rooms, pass } = office
  await office.sentSeries()
  accepted(await cancel(await on("2027-03-15"), "one"))
  accepted(await edit(await on("2027-03-22"), "one", { roomId: rooms.Oak }))
  accepted(await edit(await on("2027-03-29"), "one", { from: "14:00", to: "15:00" }))
  await deliver()
  pass(6 * 1440)
  accepted(
    await edit(await on("2027-04-05"), "all", {
      title: "Check-in",
      day: "2027-04-06",
      from: "11:00",
      to: "12:00",
      rule: "FREQ=WEEKLY;BYDAY=TU;COUNT=5",
    }),
  )
  expect(await shown(office)).toEqual([
    "03-01 09:00 Elm Stand-up",
    "03-09 11:00 Elm Check-in",
    "03-23 11:00 Oak Check-in",
    "03-29 14:00 Elm Check-in",
    "04-06 11:00 Elm Check-in",
  ])
  expect(namesOf(await deliver())).toEqual(["Ann", "Bob", "Cy"])
})

test("a series is shortened, extended, ended and brought back, with one message each time", async () => {
  const office = await weeklyOffice()
  const { on, edit, cancel, restore, deliver } = office
  await office.sentSeries({ title: "3rd board meeting" })
  accepted(await cancel(await on("2027-03-15"), "one"))
  await deliver()
  const days = async () => (await shown(office)).map((line) => line.slice(0, 5)).join(" ")
  for (const [change, wanted] of [
    [async () => edit(await on("2027-03-01"), "all", { rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=4" }), "03-01 03-08 03-22"],
    [
      async () => edit(await on("2027-03-08"), "following", { rule: "FREQ=WEEKLY;BYDAY=MO;UNTIL=20270412" }),
      "03-01 03-08 03-22 03-29 04-05 04-12",
    ],
    [async () => cancel(await on("2027-03-08"), "following"), "03-01"],
    [async () => restore(await on("2027-03-08"), "following"), "03-01 03-08 03-22 03-29 04-05 04-12"],
  ]) {
    accepted(await change())
    expect(await days()).toBe(wanted)
    expect(namesOf(await deliver())).toEqual(["Ann", "Bob", "Cy"])
  }
  expect((await on("2027-04-12")).title).toBe("9th board meeting")
})

test("a hybrid series gets a new link for all dates, and somebody who attends online is sent to no room", async () => {
  const { sentSeries, people, edit, on, deliver, invitations } = await weeklyOffice()
  await sentSeries({ joinUrl: "https://video.example.org/a", onlineIds: [people.Bob] })
  accepted(await edit(await on("2027-03-01"), "all", { joinUrl: "https://video.example.org/b" }))
  expect(namesOf(await deliver())).toEqual(["Ann", "Bob", "Cy"])
  const placesOf = (name) => [...new Set(expanded(invitations[name]).map((line) => line.split(" @ ")[1]))]
  expect([placesOf("Ann"), placesOf("Bob")]).toEqual([["Elm"], [expect.stringMatching(/^Online.*\/b$/)]])
})

test("the form for all dates names the date that stays cancelled", async () => {
  const { admin, sentSeries, cancel, on, formOf, pass } = await weeklyOffice()
  await sentSeries()
  accepted(await cancel(await on("2027-03-15"), "one"))
  const form = previewInput.parse({ ...(await formOf(await on("2027-03-01"))), scope: "all" })
  const { dates } = accepted(await previewMeeting(admin, form, pass()))
  expect(dates.map(({ exception }) => exception ?? "")).toEqual(["", "", "cancelled", "", "", ""])
})

test.each([
  [{ assignsSeats: true }, ["seats", "cards"]],
  [{ assignsSeats: false }, []],
  [{ assignsSeats: true, roomId: "", joinUrl: "https://video.invalid/a" }, []],
])("the page of a meeting with %o asks for %j", async (form, areas) => {
  const { admin, hold, pass } = await weeklyOffice()
  const { meetingId } = accepted(await hold({ rule: "", ...form }))
  const { lines } = await meetingPageFor(admin, meetingId, "en", pass())
  expect(lines.map(({ area }) => area).filter((area) => area === "seats" || area === "cards")).toEqual(areas)
})

test.each([false, true])("a cancelled date takes the series' changes silently (seats: %s)", async (assignsSeats) => {
  const office = await weeklyOffice()
  const { people, rooms, on } = office
  await office.sentSeries({ assignsSeats, joinUrl: "https://call.example.org/old" })
  accepted(await office.cancel(await on("2027-03-15"), "one"))
  await office.deliver()
  const { eventId } = await on("2027-03-15")
  const versions = await db().planVersion.count({ where: { eventId } })
  const swap = { personIds: [people.Ann, people.Cy, people.Dee], without: [people.Bob] }
  accepted(await office.edit(await on("2027-03-08"), "following", swap))
  const place = { joinUrl: "https://call.example.org/new", roomId: rooms.Oak, to: "10:30" }
  accepted(await office.edit(await on("2027-03-01"), "all", place))
  await office.deliver()
  expect(await db().planVersion.count({ where: { eventId } })).toBe(versions)
  expect(await on("2027-03-15")).toMatchObject({ cancelledAt: expect.any(Date), roomId: rooms.Oak })

  accepted(await office.restore(await on("2027-03-15"), "one"))
  const mails = await office.deliver()
  expect(namesOf(mails)).toEqual(["Ann", "Cy", "Dee"])
  expect(JSON.stringify(mails)).not.toContain("example.org/old")
  expect(expanded(office.invitations.Dee)).toEqual(await office.datesOf("Dee"))
  expect(await office.datesOf("Dee")).toContain("2027-03-15T13:00:00.000Z/2027-03-15T14:30:00.000Z Stand-up @ Oak")
  expect(await db().seatAssignment.count({ where: { plan: { meeting: { eventId } } } })).toBe(assignsSeats ? 3 : 0)
})

test("dates that come back with an extension have what changed meanwhile, and the review names them", async () => {
  const office = await weeklyOffice()
  const { people, rooms, on } = office
  await office.sentSeries()
  accepted(await office.cancel(await on("2027-03-29"), "following"))
  accepted(await office.edit(await on("2027-03-01"), "all", { without: [people.Bob], roomId: rooms.Oak }))
  const longer = { rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=7" }
  const input = reviewCorrectionInput.parse({
    ...(await office.formOf(await on("2027-03-01"))),
    scope: "all",
    ...longer,
  })
  const { changes } = accepted(await reviewCorrection(office.admin, input, office.pass(), "en"))
  expect(changes).toEqual([expect.stringMatching(/^Added dates: Mar 29, Apr 5,.* Apr 12$/)])
  accepted(await office.edit(await on("2027-03-01"), "all", longer))
  expect(await office.datesOf("Bob")).toEqual([])
  expect((await shown(office)).map((line) => line.split(" ")[2])).toEqual(Array(7).fill("Oak"))
})
