import { writeFileSync } from "node:fs"
import sharp from "sharp"
import { vi } from "vitest"
import { LONE_ORGANISER } from "@/lib/cli/demo/accounts"
import { loadAssembly } from "@/lib/cli/demo/assembly/load"
import { loadOfficeWeek } from "@/lib/cli/demo/assembly/week"
import { importRosterFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { deliverMails } from "@/lib/cli/demo/mailbox"
import { must } from "@/lib/cli/demo/must"
import { demoPassword, demoUser } from "@/lib/cli/demo-data"
import { sealAudit } from "@/lib/core/audit/store/seal"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { createEvent } from "@/lib/core/events/store/create"
import { writeBackup } from "@/lib/platform/backup/write"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { productVersion } from "@/lib/platform/health"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { registrationInput } from "@/lib/workflows/registration/schema"
import { submitRegistration } from "@/lib/workflows/registration/store/submit"
import { remindOfTasks, sendDueReminders } from "@/tests/support/reminders"
import { tokenIn } from "./make-plan"
import { fileOf, RECORDED_AT, writeRecord } from "./recorded"
import { act, actAs } from "./visitor"

/** The demo of this day has its assembly on 16 and 17 January. */
const LOADED_AT = new Date("2026-12-21T10:00:00Z")

const ZOOM = {
  joinUrl: "https://us02web.zoom.us/j/84105527396?pwd=aW52ZW50ZWQ.1",
  note: `Please read the accounts first.
Meeting ID: 841 0552 7396
Passcode: 602417
+12125550101,,84105527396#,,,,*602417# US (New York)
• +1 212 555 0101 US (New York)
• +1 312 555 0102 US (Chicago)`,
}
const TEAMS = {
  joinUrl: "https://teams.microsoft.com/l/meetup-join/19%3ameeting_SW52ZW50ZWQ%40thread.v2/0",
  note: "Meeting ID: 352 880 146 073\nPasscode: Lm4vK9\nBring the 2026 figures.",
}

const attendeeId = async (eventId: string, name: string): Promise<string> =>
  (await db().participation.findFirstOrThrow({ where: { eventId, person: { name } } })).id
const session = (title: string) => db().meeting.findFirstOrThrow({ where: { title: { startsWith: title } } })
const roomId = async (name: string): Promise<string> => (await db().room.findFirstOrThrow({ where: { name } })).id

async function delay(title: string, minutes: number): Promise<string> {
  const { id: meetingId, eventId, revision, roomId, startsAt, endsAt } = await session(title)
  const [from, to] = [startsAt, endsAt].map((at) => Number(at) / 60_000 + minutes)
  await act("moveMeetings", { eventId, moves: [{ meetingId, revision, roomId, from, to }] })
  return meetingId
}

async function publish(eventId: string, choices: object = {}): Promise<void> {
  const { shown } = await act("previewReview", { eventId, ...choices })
  const { draftRevision } = await db().event.findUniqueOrThrow({ where: { id: eventId } })
  const number = (await db().planVersion.count({ where: { eventId } })) + 1
  await act("publishDraft", { eventId, draftRevision, number, answerBy: null, review: { ...choices, shown } })
}

/** What the demo lacks: a public registration, a saved floor plan with a picture, a group of organisations and an invited colleague. */
async function fillOtherTables(eventId: string): Promise<void> {
  await act("saveRegistration", { eventId, isOn: true, needsApproval: true, privacyNote: "Only for this event." })
  const { key } = await db().registrationLink.findFirstOrThrow()
  const reply = { reply: "COMING", answers: {}, guests: [], diet: "", accessNeeds: "" }
  const form = { name: "Rhea Stone", email: "rhea@example.org", reply }
  const visit = { key, sender: "10.0.0.9", language: "en" } as const
  must("registration", await submitRegistration(visit, registrationInput.parse(form), clock.now()))
  const plan = await db().seatingPlan.findFirstOrThrow({ where: { meeting: { title: "Annual dinner" } } })
  const png = await sharp({ create: { width: 8, height: 8, channels: 3, background: "white" } })
    .png()
    .toBuffer()
  await act("uploadFloorPicture", { eventId, planId: plan.id, file: new File([png], "plan.png") })
  await act("saveLayout", { eventId, planId: plan.id, name: "Dinner" })
  await act("saveUnitGroup", { name: "Partners", units: ["Greenleaf Fund"] })
  await act("createAccount", { loginName: "checker", displayName: "Carl Checker", role: "CHECKER" })
  await db().user.updateMany({ data: { mustChangePassword: false } })
  const colleague = { displayName: "Una Vale", role: "ORGANISER", email: "una@example.org", invite: true }
  await act("createAccount", { loginName: "una", ...colleague })
}

/** A published event whose second version waits for its check. */
async function submitForCheck(): Promise<string> {
  const organiser = await demoUser(LONE_ORGANISER)
  const days = { startsOn: "2027-01-13", endsOn: "2027-01-14", zone: "Europe/London" }
  const settings = { ...initialSettings(), secondCheck: false }
  const { eventId } = must(
    "event",
    await createEvent(organiser, { title: "Retreat", shortTitle: "", ...days }, settings),
  )
  const people = "Name,Email\nWill Young,will@example.org\nZara Ames,zara@example.org"
  must("people", await importRosterFile(organiser, eventId, Buffer.from(people), "people.csv"))
  const programme = "Date,Start,End,Session,Room,Attendees\n2027-01-14,10:00,12:00,Five-year plan,Library,Everyone"
  must("programme", await importScheduleFile(organiser, eventId, Buffer.from(programme), "programme.csv"))
  await publish(eventId)
  await deliverMails()
  const ids = [await attendeeId(eventId, "Will Young")]
  await act("deskCheckIn", { eventId, day: days.startsOn, ids, isHere: true })
  await act("updateSettings", { eventId, settings: { secondCheck: true } })
  const { id: userId } = await db().user.findUniqueOrThrow({ where: { loginName: "checker" } })
  await act("putMember", { eventId, userId, areas: [] })
  await delay("Five-year plan", 60)
  await act("propose", { eventId, note: "An hour later" })
  return eventId
}

/** Two meetings whose passcodes are in their remarks. The notice of the series has been delivered, and that of the call has not. */
async function holdOnlineMeetings() {
  const people = await db().person.findMany({ where: { name: { in: ["Martin Hale", "Priya Nair"] } } })
  const form = { personIds: people.map(({ id }) => id), from: "15:00", to: "16:00", assignsSeats: false }
  const weekly = { day: "2027-01-20", rule: "FREQ=WEEKLY;BYDAY=WE;COUNT=4", roomId: await roomId("Studio") }
  const choices = [
    { recurrenceId: "2027-01-20T15:00", choice: "keep" },
    { recurrenceId: "2027-01-27T15:00", choice: "skip" },
    {
      recurrenceId: "2027-02-03T15:00",
      choice: "move",
      day: "2027-02-04",
      from: "11:00",
      to: "12:00",
      roomId: weekly.roomId,
    },
    { recurrenceId: "2027-02-10T15:00", choice: "keep" },
  ]
  const series = await act("holdMeeting", { ...form, ...weekly, ...TEAMS, choices, title: "Grants panel" })
  await act("sendMeetingNotice", series)
  await deliverMails()
  const call = await act("holdMeeting", { ...form, ...ZOOM, day: "2027-01-21", title: "Volunteer briefing" })
  const place = { kind: "add", unit: "Greenleaf Fund", askedFor: "", isObserver: true, person: null, byName: false }
  await act("changePlaces", { eventId: call.eventId, changes: [place], paragraph: "Greenleaf Fund" })
  await act("sendMeetingNotice", call)
  return {
    seriesMeetingId: String(series.meetingId),
    callId: String(call.meetingId),
    callEventId: String(call.eventId),
  }
}

/** A passcode, and a speaker's absence with her stand-in, are published. A move is held back. Then sessions, a chart and the list are edited. */
async function leaveUnfinished(eventId: string) {
  const id = (name: string) => attendeeId(eventId, name)
  const clash = await session("Finance committee")
  await act("deleteMeeting", { eventId, meetingId: clash.id, confirmed: true })
  const grants = await session("Workshop B")
  const { id: meetingId, revision, code, title, kind, scopeText } = grants
  const slot = { day: "2027-01-16", from: "14:00", to: "15:30", roomId: grants.roomId }
  const joining = { joinUrl: "https://video.example.org/grants", note: "Bring a budget.\nPasscode: 771204" }
  await act("updateMeeting", { eventId, meetingId, revision, code, title, kind, scopeText, ...slot, ...joining })
  const heldId = await delay("Annual General Meeting", 30)
  const workshop = await session("Workshop C")
  const happened = { what: "leave", who: await id("Fatima Noor"), scope: "event", reason: "Ill" }
  await act("reportChange", { eventId, happened })
  const held = [`place:${heldId}`]
  const { followUps } = await act("previewReview", { eventId, held })
  const answers = { [`meetings:SPEAK ${workshop.id}`]: await id("Nia Chaudhry") }
  const { key } = Object(followUps).find(({ what }) => what === "leave")
  await publish(eventId, { held, decisions: { [key]: { answers } } })

  const place = { day: slot.day, from: "17:15", to: "18:00" }
  const added = { title: "Seed swap", kind: "OTHER", scopeText: "Everyone", roomId: await roomId("Main Hall") }
  await act("createMeeting", { eventId, ...added, ...place })
  const deletedId = (await session("West delegation meeting")).id
  await act("deleteMeeting", { eventId, meetingId: deletedId, confirmed: true })
  const plan = await db().seatingPlan.findFirstOrThrow({ where: { meeting: { title: "Annual dinner" } } })
  const seats = await db().seatAssignment.findMany({ where: { planId: plan.id }, orderBy: { seatId: "asc" } })
  const [one, other] = [seats[0], seats.at(-1)]
  const moves = [
    { participationId: one.participationId, from: one.seatId, to: other.seatId },
    { participationId: other.participationId, from: other.seatId, to: one.seatId },
  ]
  await act("move", { eventId, planId: plan.id, moves })
  const removedId = await id("Ciarán Walsh")
  const removedLink = tokenIn(await act("showLink", { eventId, participationId: removedId }))
  await act("deleteParticipants", { eventId, ids: [removedId] })
  return {
    heldId,
    deletedId,
    removedId,
    removedLink,
    workshopId: workshop.id,
    grantsId: meetingId,
    dinnerId: plan.meetingId,
    dinnerPlanId: plan.id,
  }
}

/** The English demo in the middle of its work: with unpublished edits of every kind, a waiting check and unsent notices. */
export async function makeAssembly(release: string, url: string, secret: string): Promise<void> {
  vi.stubEnv("HUIWU_URL", "https://huiwu.example.org")
  const now = vi.spyOn(clock, "now").mockReturnValue(LOADED_AT)
  await loadAssembly()
  const { loginName } = LONE_ORGANISER
  await actAs(loginName)
  const { id: eventId } = await db().event.findFirstOrThrow({ where: { title: { contains: "Assembly" } } })
  await act("saveReminder", { eventId, audience: "COMING", daysBefore: 4, minute: 600 })
  now.mockReturnValue(new Date("2027-01-12T10:01:00Z"))
  await sendDueReminders(clock.now())
  await remindOfTasks(clock.now())
  now.mockReturnValue(RECORDED_AT)
  await loadOfficeWeek()
  await fillOtherTables(eventId)
  const retreatId = await submitForCheck()
  const online = await holdOnlineMeetings()
  const unfinished = await leaveUnfinished(eventId)

  const links: Record<string, string> = {}
  for (const [name, meetingId] of Object.entries({ callLink: online.callId, seriesLink: online.seriesMeetingId })) {
    const { eventId } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
    links[name] = tokenIn(await act("showLink", { eventId, participationId: await attendeeId(eventId, "Martin Hale") }))
  }
  for (const name of ["Amelia Abbott", "Fatima Noor", "Grace Linley", "Nia Chaudhry", "Martin Hale"])
    links[name] = tokenIn(await act("showLink", { eventId, participationId: await attendeeId(eventId, name) }))
  const ids = { eventId, retreatId, ...online, ...unfinished, ...links }
  writeRecord(release, "assembly-access.json", { secret, loginName, password: demoPassword(loginName), ids })
  const organiser = await demoUser(LONE_ORGANISER)
  for (const [name, id] of Object.entries({ event: eventId, call: online.callEventId, retreat: retreatId })) {
    const file = await exportEvent(organiser, id, { personalData: true, packed: false }, RECORDED_AT)
    writeFileSync(fileOf(release, `assembly-${name}.json`), file?.bytes ?? "")
  }
  await sealAudit(clock.now, 0)
  const about = { version: productVersion(), madeAt: RECORDED_AT, key: secret }
  await writeBackup(url, fileOf(release, "assembly-backup.huiwu"), about)
}
