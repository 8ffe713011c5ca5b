import { beforeAll, expect, test } from "vitest"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { sessionPeople } from "@/lib/core/meetings/rules/session-people"
import { db } from "@/lib/platform/db"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { seenSchedule, takeSchedule } from "@/tests/support/imports/schedule"
import { event, room } from "./stage"

freshDatabase()
beforeAll(async () => {
  for (const name of ["第一会议室", "第二会议室"])
    await db().room.update({ where: { id: await room() }, data: { name } })
})

const fileOf = (name: string, ...lines: string[]) => ({ name, bytes: Buffer.from(lines.join("\n")) })

const SHEET = fileOf(
  "programme.csv",
  "Date,Time,Title,Type,Track,Room,Speakers,Moderator,Chair,Description",
  '2027-01-12,9:00-10:00,Old maps,Workshop,Paper,第一会议室、第二会议室,"Dr Ada Quill, Ben Rook",Cy Marsh,Di Fenn,"One\nTwo"',
  "2027-01-12,10:00-10:20,Coffee break,,,,,,,",
)
const FRAB = fileOf(
  "schedule.xml",
  '<schedule><day date="2027-01-12"><room name="第一会议室"><event id="1"><start>09:00</start><duration>01:00</duration>',
  "<title>Old maps</title><type>Workshop</type><track>Paper</track><abstract>One</abstract><description>Two</description>",
  "<persons><person>Dr Ada Quill</person><person>Ben Rook</person></persons></event></room></day></schedule>",
)
const CALENDAR = fileOf(
  "programme.ics",
  "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:1\nDTSTART:20270112T010000Z\nDTEND:20270112T020000Z\nSUMMARY:Old maps",
  "LOCATION:第一会议室；第二会议室\nCATEGORIES:Paper,Workshop\nDESCRIPTION:Speakers: Dr Ada Quill\\, Ben Rook\\nModerator: Cy Marsh\\nOne\\nTwo\nEND:VEVENT\nEND:VCALENDAR",
)

async function stage() {
  const { eventId, actor } = await event()
  async function sessions() {
    const people = await db().participation.findMany({ where: { eventId }, include: { person: true } })
    const nameOf = (id: string) => people.find((each) => each.id === id)?.person.name
    return (await meetingPlansOf(eventId)).map((meeting) => ({
      ...meeting,
      rooms: roomIdsOf(meeting).length,
      people: sessionPeople(meeting, nameOf).map(({ name, billing }) => `${billing} ${name.replace("Dr ", "")}`),
    }))
  }
  return {
    eventId,
    sessions,
    take: async (file) => accepted(await takeSchedule(actor, eventId, file)),
    counts: async (file) => (await seenSchedule(actor, eventId, file)).counts,
  }
}

const FIELDS = { kind: "WORKSHOP", track: "Paper", description: "One\nTwo", note: "", freeSeating: true }
const SPEAKERS = ["SPEAKER Ada Quill", "SPEAKER Ben Rook"]
const BILLED = [...SPEAKERS, "MODERATOR Cy Marsh", "CHAIR Di Fenn"]

test.each([
  [SHEET, [{ ...FIELDS, rooms: 2, people: BILLED, chairText: "Di Fenn" }, { freeSeating: true }]],
  [FRAB, [{ ...FIELDS, rooms: 1, people: SPEAKERS, chairText: "" }]],
  [CALENDAR, [{ ...FIELDS, rooms: 2, people: BILLED.slice(0, 3), chairText: "" }]],
])("$name fills a session's fields, and importing it again keeps what was entered by hand", async (file, expected) => {
  const { eventId, take, sessions, counts } = await stage()
  await take(file)
  expect(await sessions()).toMatchObject(expected)
  expect(await counts(file)).toMatchObject({ create: 0, update: 0, unchanged: expected.length })
  const byHand = { track: "Metal", description: "Three", note: "Bring gloves", freeSeating: false, otherRoomIds: [] }
  await db().meeting.updateMany({ where: { eventId }, data: byHand })
  await db().meetingScope.deleteMany({ where: { meeting: { eventId }, role: "SPEAK" } })
  expect(await counts(file)).toMatchObject({ create: 0, update: 0, unchanged: expected.length })
})

test("an invitation in a calendar entry becomes the joining details, which a later file changes unless they were edited", async () => {
  const withInvitation = (passcode: string) =>
    fileOf(
      "outlook.ics",
      "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:1\nDTSTART:20270112T010000Z\nDTEND:20270112T020000Z\nSUMMARY:Old maps",
      "LOCATION:第一会议室",
      `DESCRIPTION:One\\nJoin now<https://zoom.us/j/84105527396>\\nMeeting ID: 841 0552 7396\\nPasscode: ${passcode}`,
      "END:VEVENT\nEND:VCALENDAR",
    )
  const { eventId, take, sessions, counts } = await stage()
  await take(withInvitation("602417"))
  const details = { joinUrl: "https://zoom.us/j/84105527396", joinNumber: "841 0552 7396", description: "One" }
  expect(await sessions()).toMatchObject([{ ...details, joinPasscode: "602417" }])
  expect(await counts(withInvitation("602417"))).toMatchObject({ update: 0, unchanged: 1 })
  await take(withInvitation("111111"))
  expect(await sessions()).toMatchObject([{ ...details, joinPasscode: "111111" }])
  await db().meeting.updateMany({ where: { eventId }, data: { joinPasscode: "222222" } })
  expect(await counts(withInvitation("111111"))).toMatchObject({ update: 0, unchanged: 1 })
})
