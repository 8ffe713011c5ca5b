import { vi } from "vitest"
import { mailPayload } from "@/lib/core/notices/schema"
import { stampOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { writeInvitation } from "@/lib/platform/ics"
import { entryWords } from "@/lib/session/itineraries/queries/calendar-words"
import { feedText } from "@/lib/session/itineraries/templates/feeds"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { personFeed } from "@/lib/workflows/personal-page/queries/person-feed"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { correctInput, holdInput } from "@/lib/workflows/small-meetings/schema"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { sendNotices } from "@/lib/workflows/small-meetings/store/series-announce"
import { callOffDates, correctDates, reinstateDates } from "@/lib/workflows/small-meetings/store/series-change"
import { holdDates } from "@/lib/workflows/small-meetings/store/series-hold"
import { NEW_YORK } from "@/tests/support/office-profile"
import { makeUser } from "@/tests/support/sample-event"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"
import { accepted } from "@/tests/support/small-office"

/** An office in New York, whose clocks change on 14 March 2027, with two rooms and four colleagues. */
export async function weeklyOffice(profile = NEW_YORK) {
  let time = Date.parse("2027-02-24T15:00:00Z")
  const pass = (minutes = 10) => {
    time += minutes * 60_000
    vi.spyOn(clock, "now").mockReturnValue(new Date(time))
    return new Date(time)
  }
  pass()
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  vi.stubEnv("HUIWU_URL", "https://office.invalid")
  await saveOfficeProfile(profile)
  const admin = await makeUser("assistant", "ADMINISTRATOR")
  const rooms = {}
  for (const name of ["Elm", "Oak"])
    rooms[name] = accepted(await addRoom(admin, { venue: "", layout: "Boardroom", name, capacity: 30 })).id
  const people = {}
  for (const name of ["Ann", "Bob", "Cy", "Dee"])
    people[name] = (await db().person.create({ data: { name, email: `${name}@example.org` } })).id
  /** The newest invitation in each person's calendar. */
  const invitations = {}
  /** Takes the waiting mails as delivered, and returns them. */
  async function deliver() {
    await rewordOutbox(pass())
    const waiting = await db().outboxMessage.findMany({ where: { sentAt: null }, orderBy: { number: "asc" } })
    await db().outboxMessage.updateMany({ where: { sentAt: null }, data: { sentAt: pass() } })
    const mails = waiting.map(({ payload }) => mailPayload.parse(payload))
    for (const { name, calendar } of mails) if (calendar) invitations[name] = writeInvitation(calendar).content
    return mails
  }
  const usual = {
    title: "Stand-up",
    day: "2027-03-01",
    from: "09:00",
    to: "10:00",
    roomId: rooms.Elm,
    assignsSeats: false,
  }
  const meetings = (where = {}) =>
    db().meeting.findMany({
      where,
      orderBy: { startsAt: "asc" },
      include: { room: true, event: { include: { participations: true } } },
    })
  const on = async (day) => (await meetings({ event: { startsOn: day } })).at(-1)
  const hold = (form = {}) => {
    const personIds = [people.Ann, people.Bob, people.Cy]
    return editPlan(holdDates)(
      admin,
      holdInput.parse({ ...usual, personIds, rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=6", ...form }),
      pass(),
    )
  }
  const send = async (meetingId) => accepted(await editPlan(sendNotices)(admin, { meetingId }, pass()))
  const formOf = async ({ id, revision }) => ({
    ...(await formOfMeeting(admin, await smallMeetingFor(admin, id))),
    meetingId: id,
    revision,
  })
  return {
    ...{ admin, rooms, people, pass, deliver, invitations, meetings, on, hold, send, formOf },
    async sentSeries(form = {}) {
      await send(accepted(await hold(form)).meetingId)
      return deliver()
    },
    edit: async (meeting, scope, change) =>
      editPlan(correctDates)(admin, correctInput.parse({ ...(await formOf(meeting)), scope, ...change }), pass()),
    cancel: ({ id, revision }, scope) => editPlan(callOffDates)(admin, { meetingId: id, revision, scope }, pass()),
    restore: ({ id, revision }, scope) => editPlan(reinstateDates)(admin, { meetingId: id, revision, scope }, pass()),
    feedOf: async (name) =>
      feedText(await personFeed(people[name]), { ...entryWords("en"), kinds: {}, calendarName: String }),
    /** Where the database expects somebody, in the words of `expanded`. */
    datesOf: async (name) =>
      (await meetings({ cancelledAt: null }))
        .filter(({ event }) =>
          event.participations.some(({ personId, category }) => personId === people[name] && category === "DEPUTY"),
        )
        .map(
          ({ startsAt, endsAt, title, room }) =>
            `${startsAt.toISOString()}/${endsAt.toISOString()} ${title} @ ${room?.name ?? ""}`,
        )
        .sort(),
  }
}

export const namesOf = (mails) => mails.map(({ name }) => name).sort()

/** The dates that stand, each with its room and title. */
export const shown = async ({ meetings }) =>
  (await meetings({ cancelledAt: null })).map(
    ({ startsAt, title, room }) => `${stampOf(startsAt, "America/New_York").slice(5)} ${room?.name} ${title}`,
  )
