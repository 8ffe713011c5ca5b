// @module-tag long
import ICAL from "ical.js"
import { expect, test } from "vitest"
import { kindLabels } from "@/lib/core/meetings/queries/kind-labels"
import { db } from "@/lib/platform/db"
import { entryWords } from "@/lib/session/itineraries/queries/calendar-words"
import { roomFeed } from "@/lib/session/itineraries/queries/feeds/room"
import { type Feed, feedText } from "@/lib/session/itineraries/templates/feeds"
import { personFeed } from "@/lib/workflows/personal-page/queries/person-feed"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { holdBookedMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { book, done, NOW, person, user } from "@/tests/store/schedule/bookings/stage"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

/** The entries of a feed as a calendar program reads them. */
async function entriesIn(feed: Feed | null) {
  if (!feed) throw new Error("no feed")
  const words = { ...entryWords("en"), taken: "Taken", kinds: await kindLabels("en"), calendarName: String }
  return ICAL.Component.fromString(feedText(feed, words))
    .getAllSubcomponents("vevent")
    .map((entry) => {
      const { uid, sequence, summary, startDate } = new ICAL.Event(entry)
      return { uid, sequence, summary, start: startDate.toString(), status: entry.getFirstPropertyValue("status") }
    })
}

test("a booking that becomes a meeting stays one entry with a rising SEQUENCE, for the room and for its people", async () => {
  const admin = await user("ADMINISTRATOR")
  const { id: roomId } = await done(addRoom(admin, { venue: "机关", name: "一号", layout: "回形", capacity: 12 }))
  const personId = await person()
  const bookingId = await book(admin, roomId, "Budget", "09:00-10:00", { people: [{ personId, required: true }] })
  let sequences = [-1, -1]
  const expectOnce = async (wanted: object, rises = [true, true]) => {
    const feeds = [await entriesIn(await roomFeed(roomId, NOW)), await entriesIn(await personFeed(personId))]
    for (const [at, entries] of feeds.entries()) {
      expect(entries).toMatchObject([{ uid: `${bookingId}@huiwu`, ...wanted }])
      expect(entries[0]?.sequence).toBeGreaterThanOrEqual(Number(sequences[at]) + Number(rises[at]))
    }
    sequences = feeds.map(([entry]) => Number(entry?.sequence))
  }
  const standing = { summary: "Budget", status: "CONFIRMED", start: "2027-01-12T01:00:00Z" }
  await expectOnce(standing)
  const { meetingId } = await done(holdBookedMeeting(admin, { bookingId }, NOW))
  await expectOnce(standing)
  await done(sendMeetingNotice(admin, { meetingId }, NOW))
  await expectOnce(standing, [false, true])
  const small = await smallMeetingFor(admin, meetingId)
  const form = { ...(await formOfMeeting(admin, small)), meetingId, revision: small.meeting.revision }
  await done(correctMeeting(admin, { ...form, from: "14:00", to: "15:00" }, NOW))
  await done(sendMeetingNotice(admin, { meetingId }, NOW))
  await expectOnce({ ...standing, start: "2027-01-12T06:00:00Z" })
  const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  await done(callOffMeeting(admin, { meetingId, revision }, NOW))
  await expectOnce({ status: "CANCELLED" })
})

test("a booking that becomes a meeting gets the contact number and the chair that a new meeting gets", async () => {
  const admin = await user("ADMINISTRATOR")
  const own = await db().person.create({ data: { name: "何立秋", phone: "13800000001" } })
  await db().user.update({ where: { id: admin.id }, data: { personId: own.id } })
  const { id: roomId } = await done(addRoom(admin, { venue: "机关", name: "二号", layout: "回形", capacity: 12 }))
  const personId = await person()
  const formOf = async (meetingId: string) => formOfMeeting(admin, await smallMeetingFor(admin, meetingId))
  const become = async (time: string, people: object[]) => {
    const bookingId = await book(admin, roomId, "Budget", time, { people })
    return (await done(holdBookedMeeting(admin, { bookingId }, NOW))).meetingId
  }
  const withPeople = await become("09:00-10:00", [{ personId, required: true }])
  expect.soft(await formOf(withPeople)).toMatchObject({ contactPhone: "", chair: personId })
  const meetingId = await become("14:00-15:00", [])
  const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  await done(correctMeeting(admin, { ...(await formOf(meetingId)), meetingId, revision, personIds: [personId] }, NOW))
  expect((await formOf(meetingId)).chair).toBe(personId)
})
