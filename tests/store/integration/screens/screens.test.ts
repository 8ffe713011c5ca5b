import sharp from "sharp"
import { beforeAll, expect, it } from "vitest"
import { cardAt, cardsIn } from "@/lib/integration/screens/queries/cards"
import { lobbyDay } from "@/lib/integration/screens/queries/lobby"
import { screenByToken, screensFor } from "@/lib/integration/screens/queries/screens"
import { cardLookInput, saveScreenInput } from "@/lib/integration/screens/schema"
import { removeScreen, saveScreen } from "@/lib/integration/screens/store"
import { cardPicture } from "@/lib/integration/screens/templates/card"
import { db } from "@/lib/platform/db"
import { createBookingInput } from "@/lib/schedule/bookings/schema"
import { createBooking } from "@/lib/schedule/bookings/store/create"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { freshDatabase } from "@/tests/support/database"
import { makeChange } from "@/tests/support/late-change"
import { accepted, MONDAY, type SmallOffice, smallOffice } from "@/tests/support/small-office"

freshDatabase()

let office: SmallOffice
beforeAll(async () => {
  office = await smallOffice("县人大办", ["徐兰毅", "崔毅"])
})

it("the lobby lists what is published today, no confidential booking, and ends with its link", async () => {
  const { admin, roomId } = office
  const input = saveScreenInput.parse({ name: "今日会议", withBookings: true })
  await Promise.all([1, 2].map(() => saveScreen(admin, input)))
  const [{ id: screenId, path }, twin] = (await screensFor(admin)).screens
  const token = path.split("/")[2]
  const screen = await screenByToken(token)
  const lines = async (change: object = {}) =>
    (await lobbyDay({ ...screen, ...change }, MONDAY)).lines.map(({ title, state }) => `${title} ${state}`)
  const { meetingId } = await office.hold({ day: "2027-03-01" })
  for (const [from, to, confidential] of [
    ["14:00", "15:00", true],
    ["16:00", "17:00", false],
  ]) {
    const booking = { title: `培训${from}`, roomId, day: "2027-03-01", from, to, confidential }
    accepted(await createBooking(admin, createBookingInput.parse(booking), MONDAY))
  }
  expect([twin, await lines()]).toEqual([undefined, ["培训16:00 notBegun"]])
  accepted(await sendMeetingNotice(admin, { meetingId }, MONDAY))
  expect(await lines({ withBookings: false })).toEqual(["预算审查座谈会 notBegun"])
  expect(await lines({ venueId: "another" })).toEqual([])
  const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  accepted(await callOffMeeting(admin, { meetingId, revision }, MONDAY))
  expect(await lines({ withBookings: false })).toEqual(["预算审查座谈会 cancelled"])
  accepted(await removeScreen(admin, { screenId }))
  expect(await screenByToken(token)).toBeNull()
})

it("a name card is blank before publishing, follows a late change, and is blank again afterwards", async () => {
  const { admin, roomId, personIds } = office
  const { eventId, meetingId } = await office.hold()
  expect((await cardsIn(roomId, undefined, MONDAY)).meeting).toBeNull()
  accepted(await sendMeetingNotice(admin, { meetingId }, MONDAY))
  const { seatId: seat } = (await cardsIn(roomId, undefined, MONDAY)).seats.find(({ name }) => name === "崔毅")
  expect(await cardAt(roomId, { seat }, MONDAY)).toEqual({ name: "崔毅", post: "副主任" })
  const place = await db().participation.findFirstOrThrow({ where: { eventId, personId: personIds[1] } })
  const happened = { what: "substitute", who: place.id, scope: "event", name: "孟凡宁", post: "副局长" }
  const change = changeInput.parse({ eventId, happened })
  accepted(await makeChange(admin, change, MONDAY))
  expect(await cardAt(roomId, { seat }, MONDAY)).toMatchObject({ name: "孟凡宁" })
  expect(await cardAt(roomId, { seat }, new Date("2027-03-09T04:00:00Z"))).toMatchObject({ name: "" })
})

it.each([
  ["崔毅", { width: 800, height: 480 }, "png"],
  ["阿不都热合曼·买买提", { width: 296, height: 128, post: "yes" }, "png"],
  ["Mary O’Neill", { width: 601, height: 1023, format: "jpg" }, "jpeg"],
  ["", { width: 64, height: 2560 }, "png"],
])("the picture of “%s” has the size %j, with a clear margin", async (name, look, format) => {
  const picture = sharp(await cardPicture({ name, post: "县财政局 局长" }, cardLookInput.parse(look)))
  const { width, height } = look
  expect(await picture.metadata()).toMatchObject({ width, height, format, hasAlpha: false })
  const pixels = await picture.greyscale().raw().toBuffer()
  const inked = [...pixels.keys()].filter((at) => pixels[at] < 128)
  expect(inked.length > pixels.length / 200).toBe(name !== "")
  expect(inked.filter((at) => at % width < 3 || at % width > width - 4)).toEqual([])
})
