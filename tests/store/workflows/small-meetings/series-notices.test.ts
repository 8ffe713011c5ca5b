// @module-tag long
import { afterEach, expect, test, vi } from "vitest"
import { askLeave } from "@/lib/core/leave/store/request"
import { addAttachment } from "@/lib/day/materials/store/attachments"
import { db } from "@/lib/platform/db"
import { plannedChain } from "@/lib/session/unit-receipts/queries/chain"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { hasUnsentChange, meetingListPage } from "@/lib/workflows/small-meetings/queries/list"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { noticePageData } from "@/lib/workflows/small-meetings/queries/notice"
import { seriesOfMeeting } from "@/lib/workflows/small-meetings/queries/series-page"
import { saveAgendaInput } from "@/lib/workflows/small-meetings/schema/agenda"
import { saveAgenda } from "@/lib/workflows/small-meetings/store/agenda"
import { readPastedPlaces } from "@/lib/workflows/unit-table/queries/read"
import { pdfFile } from "@/tests/store/day/materials/papers"
import { expanded } from "@/tests/support/calendar-readers"
import { freshDatabase } from "@/tests/support/database"
import { NEW_YORK } from "@/tests/support/office-profile"
import { accepted, refusalOf } from "@/tests/support/small-office"
import { weeklyOffice } from "./weekly"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

const toAnn = (mails) => mails.filter(({ name }) => name === "Ann")
const LONGER = { rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=8" }

test.each([true, false])(
  "the new dates of an extended series are announced (assigned seats: %s)",
  async (assignsSeats) => {
    const { sentSeries, edit, on, deliver, pass, invitations } = await weeklyOffice()
    await sentSeries({ assignsSeats })
    pass(6 * 1440)
    accepted(await edit(await on("2027-03-08"), "all", LONGER))
    expect(await db().planVersion.count({ where: { status: "PUBLISHED", number: 1 } })).toBe(9)
    expect(toAnn(await deliver())).toMatchObject([{ text: expect.stringMatching(/Apr 12.*Apr 19.*Apr 26/s) }])
    expect(expanded(invitations.Ann)).toHaveLength(9)
  },
)

test("changes of two dates in quick succession give one mail each, and the last has the calendar", async () => {
  const { sentSeries, edit, cancel, on, deliver, invitations, datesOf } = await weeklyOffice()
  await sentSeries()
  accepted(await edit(await on("2027-03-08"), "one", { day: "2027-03-09" }))
  accepted(await cancel(await on("2027-03-15"), "one"))
  const mails = toAnn(await deliver())
  expect(mails.map(({ subject, calendar }) => [subject.match(/Mar \d+/)?.[0], Boolean(calendar)])).toEqual([
    ["Mar 9", false],
    ["Mar 15", true],
  ])
  expect(expanded(invitations.Ann)).toEqual(await datesOf("Ann"))
})

test.each([
  ["following", { room: "Oak" }, "The later dates are also in Oak."],
  ["following", { from: "11:00", to: "12:00" }, "The later dates also start at 11:00"],
  ["one", { room: "Oak" }, "Time:"],
  ["one", { day: "2027-03-09" }, "Time:"],
])("a change of %s date to %o goes on with %s", async (scope, { room, ...change }, second) => {
  const { sentSeries, edit, on, deliver, rooms } = await weeklyOffice()
  await sentSeries()
  accepted(await edit(await on("2027-03-08"), scope, room ? { roomId: rooms[room] } : change))
  const lines = toAnn(await deliver())[0].text.split("\n")
  expect(lines[lines.findIndex((line) => line.includes("planned for")) + 1]).toContain(second)
})

test("an agenda that follows the invitation is sent as an agenda, not as a change of plan", async () => {
  const { sentSeries, edit, on, deliver } = await weeklyOffice()
  await sentSeries()
  accepted(await edit(await on("2027-03-08"), "one", { agenda: "Budget" }))
  const [{ subject, text }] = toAnn(await deliver())
  expect(subject).toMatch(/Agenda \(.*Mar 8/)
  expect(text).toMatch(/Here is the agenda for Stand-up.*Budget/s)
  expect(text).not.toContain("changed")
})

test("a sent notice does not show later dates that it did not name", async () => {
  const { admin, sentSeries, edit, on } = await weeklyOffice()
  await sentSeries()
  const shown = async () =>
    (await noticePageData(admin, await smallMeetingFor(admin, (await on("2027-03-01")).id))).texts[0].body
  expect(await shown()).toContain("to Apr 5")
  accepted(await edit(await on("2027-03-01"), "all", LONGER))
  expect(await shown()).not.toContain("Apr 19")
})

test("a later date has its whole notice to post as a reminder, unless a change waits", async () => {
  const { admin, sentSeries, edit, on, rooms } = await weeklyOffice()
  await sentSeries()
  accepted(await edit(await on("2027-03-08"), "one", { agenda: "Budget", roomId: rooms.Oak }))
  const { id, eventId } = await on("2027-03-08")
  const reminder = async () => (await noticePageData(admin, await smallMeetingFor(admin, id))).reminder
  expect(await reminder()).toMatch(/Please attend Stand-up on Mon Mar 8 at 9:00.AM in Oak\..*Budget/s)
  await db().meeting.update({ where: { id }, data: { note: "Bring lunch" } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  expect(await reminder()).toBe("")
  expect((await meetingListPage(admin, { when: "upcoming", now: new Date("2027-03-03") })).lines[0].state).toBe(
    "changed",
  )
})

test.each([true, false])("an apology leaves the notice sent (assigned seats: %s)", async (assignsSeats) => {
  const { admin, sentSeries, on, people, pass } = await weeklyOffice()
  await sentSeries({ assignsSeats })
  const { eventId, event } = await on("2027-03-01")
  const { id: participationId } = event.participations.find(({ personId }) => personId === people.Bob)
  await db().presence.create({
    data: {
      participationId,
      answer: "LEAVE",
      decision: "APPROVED",
      saidAt: pass(),
      saidById: admin.id,
      saidByName: "Bob",
    },
  })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  expect((await noticePageData(admin, await smallMeetingFor(admin, (await on("2027-03-01")).id))).state).toBe("sent")
  expect(await hasUnsentChange(eventId)).toBe(false)
})

test("a date stays in the calendar of somebody who has apologised, so that they can take that back", async () => {
  const { admin, sentSeries, on, edit, people, pass, deliver, invitations } = await weeklyOffice()
  await sentSeries()
  const { event } = await on("2027-03-08")
  const { id: participationId } = event.participations.find(({ personId }) => personId === people.Bob)
  const by = { saidAt: pass(), saidById: admin.id, saidByName: "Bob" }
  await db().presence.create({ data: { participationId, answer: "LEAVE", decision: "APPROVED", ...by } })
  accepted(await edit(await on("2027-03-01"), "all", { from: "11:00", to: "12:00" }))
  await deliver()
  expect(expanded(invitations.Bob)).toEqual(expanded(invitations.Ann))
})

test("the later dates are named in order, and an exception does not hide that the others change", async () => {
  const { sentSeries, edit, on, deliver, rooms } = await weeklyOffice()
  await sentSeries({ rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=9" })
  accepted(await edit(await on("2027-03-15"), "one", { from: "14:00", to: "15:00" }))
  await deliver()
  accepted(await edit(await on("2027-03-08"), "following", { from: "11:00", to: "12:00" }))
  expect(toAnn(await deliver())[0].text).toMatch(
    /also start at 11:00.AM, except as below\..*Later dates: Mon Mar 15 .*\nThen every week on Mon from Mar 22 to Apr 26/s,
  )
  accepted(await edit(await on("2027-04-19"), "one", { roomId: rooms.Oak }))
  await deliver()
  accepted(await edit(await on("2027-04-05"), "one", { agenda: "Budget" }))
  expect(toAnn(await deliver())[0].text.match(/Apr (12|19|26)/g)).toEqual(["Apr 12", "Apr 19", "Apr 26"])
})

test("an edit leads to the first date that it tells people about, whose page quotes what they read", async () => {
  const { admin, sentSeries, edit, on, people } = await weeklyOffice()
  await sentSeries()
  const { toldAboutId } = accepted(await edit(await on("2027-03-01"), "all", LONGER))
  expect(toldAboutId).toBe((await on("2027-04-12")).id)
  const { id } = await on("2027-03-08")
  accepted(await edit(await on("2027-03-08"), "following", { without: [people.Cy] }))
  const { texts } = await noticePageData(admin, await smallMeetingFor(admin, id))
  expect(texts).toMatchObject([
    { names: ["Cy"], body: expect.stringContaining("You are not expected at later dates.") },
  ])
})

test("a meeting with a link names its time zone", async () => {
  const { sentSeries } = await weeklyOffice()
  const [{ text }] = await sentSeries({ rule: "", joinUrl: "https://video.invalid/a" })
  expect(text).toMatch(/Time: .*10:00.AM \(Eastern Time\)/)
})

test("an apology for a later date waits on Today with that date", async () => {
  const { admin, sentSeries, on, people, pass } = await weeklyOffice()
  await sentSeries()
  const { event } = await on("2027-03-29")
  const { id: participationId } = event.participations.find(({ personId }) => personId === people.Bob)
  const by = { saidAt: pass(), saidById: people.Bob, saidByName: "Bob" }
  await db().presence.create({ data: { participationId, answer: "LEAVE", decision: "PENDING", ...by } })
  const waiting = (await waitingFor(admin, pass(), "en")).filter(({ code }) => code === "leave_to_decide")
  expect(waiting).toMatchObject([{ sentence: expect.stringMatching(/^Bob .*: Mon Mar 29/) }])
})

test("a cancellation carries the calendar from the moment it is saved", async () => {
  const { sentSeries, cancel, on } = await weeklyOffice()
  await sentSeries()
  accepted(await cancel(await on("2027-03-15"), "one"))
  const waiting = await db().outboxMessage.findMany({ where: { sentAt: null } })
  expect(waiting.map(({ kind, payload }) => [kind, Boolean(payload.calendar)])).toEqual(Array(3).fill(["notice", true]))
})

test("a new link is a new version of the entry, also for those in the room", async () => {
  const { sentSeries, edit, on, deliver, people } = await weeklyOffice()
  await sentSeries({ rule: "", joinUrl: "https://video.invalid/a", onlineIds: [people.Bob] })
  accepted(await edit(await on("2027-03-01"), "one", { joinUrl: "https://video.invalid/b" }))
  const sequences = (await deliver()).map(({ name, calendar }) => `${name} ${calendar.sequence}`)
  expect(sequences.sort()).toEqual(["Ann 1", "Bob 1", "Cy 1"])
})

test.each([
  ["[Stand-up] Notice of meeting (Mon Mar 15 9:00 AM)\n1. Ann yes", "replies_for_other_date"],
  ["[Stand-up] Notice of meeting (Mon Mar 1 9:00 AM)\nLater dates: Mon Mar 8\n1. Ann yes", null],
  ["1. Ann yes, but not on Mon Mar 8", null],
])("replies %j, pasted on 1 March, give %s", async (text, code) => {
  const { admin, sentSeries, on, pass } = await weeklyOffice()
  await sentSeries()
  const { eventId } = await on("2027-03-01")
  const file = { name: "chain.txt", bytes: Buffer.from(text) }
  const outcomes = [
    await plannedChain(db(), admin, { eventId, noticeId: null, file, answers: {} }),
    await readPastedPlaces(admin, { eventId, text }, pass()),
  ]
  expect(outcomes.map((outcome) => (outcome.ok ? null : refusalOf(outcome)))).toEqual([code, code])
})

test("a public office approves leave, and a request still waits after the meeting has moved", async () => {
  const { admin, sentSeries, on, edit, people, pass } = await weeklyOffice({ ...NEW_YORK, organisation: "public" })
  await sentSeries({ rule: "" })
  const { eventId, event } = await on("2027-03-01")
  const { id: participationId } = event.participations.find(({ personId }) => personId === people.Bob)
  const bob = { kind: "delegate", eventId, participationId, name: "Bob" } as const
  accepted(await askLeave(bob, { scope: { part: "event" }, reason: "Ill" }, null, pass()))
  accepted(await edit(await on("2027-03-01"), "one", { from: "14:00", to: "15:00" }))
  expect((await waitingFor(admin, pass(), "en")).filter(({ code }) => code === "leave_to_decide")).toHaveLength(1)
})

test("a new speaker on the agenda brings no seats to a meeting without them", async () => {
  const { admin, sentSeries, on, people, pass } = await weeklyOffice()
  await sentSeries({ rule: "" })
  const { id: meetingId, revision } = await on("2027-03-01")
  const rows = [{ title: "Budget", speaker: "", minutes: 10, reporters: [{ personId: people.Dee, name: "Dee" }] }]
  accepted(await saveAgenda(admin, saveAgendaInput.parse({ meetingId, revision, rows }), pass()))
  expect((await on("2027-03-01")).event.participations.map(({ personId }) => personId)).toContain(people.Dee)
  expect(await db().seatingPlan.count()).toBe(0)
})

test("a guest for one item reads their own time in every mail, and is told when it moves", async () => {
  const { sentSeries, edit, cancel, on, deliver } = await weeklyOffice()
  const toBen = async () => (await deliver()).find(({ name }) => name === "Ben Lowe")
  await db().person.create({ data: { name: "Ben Lowe", email: "ben@example.org" } })
  const items = ["Minutes (30 min)", "Audit (10 min)", "Budget (20 min)"]
  await sentSeries({ rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=2" })
  accepted(await edit(await on("2027-03-08"), "one", { agenda: items.join("\n"), names: "Ben Lowe (item 3 only)" }))
  expect((await toBen()).text).toMatch(/Time: .*9:30.*10:00/)
  accepted(await edit(await on("2027-03-01"), "one", { agenda: items.join("\n"), names: "Ben Lowe (item 3 only)" }))
  expect.soft((await toBen()).text).toMatch(/Later dates: Mon Mar 8 \(9:30/)
  accepted(await edit(await on("2027-03-08"), "one", { joinUrl: "https://video.invalid/b" }))
  expect.soft((await toBen()).text).toMatch(/Time: .*9:30.*10:00/)
  accepted(await edit(await on("2027-03-08"), "one", { agenda: [items[1], items[2], items[0]].join("\n") }))
  const moved = await toBen()
  expect.soft(moved.subject).toMatch(/Change of meeting \(Mon Mar 8 9:00/)
  expect.soft(moved.text).toMatch(/Your part of Stand-up, planned for Mon Mar 8 at 9:30.AM, now .* at 9:00.AM/)
  expect.soft(moved.text).toMatch(/Time: .*9:00.*9:30/)
  accepted(await edit(await on("2027-03-08"), "one", { agenda: items.join("\n") }))
  await deliver()
  accepted(await cancel(await on("2027-03-08"), "one"))
  expect.soft((await toBen()).text).toMatch(/planned for Mon Mar 8 at 9:30/)
})

test.each([
  ["Apologies\nBudget (20 min)\nOther business", "3 items, 60 minutes in all (2 items without minutes get 20 each)"],
  ["Budget (20 min)\nAudit (10 min)", "2 items, 30 minutes in all"],
  ["Budget\nAudit", "2 items"],
])("the overview counts the minutes of %j as the items' times do", async (agenda, text) => {
  const { admin, hold, pass } = await weeklyOffice()
  const { meetingId } = accepted(await hold({ rule: "", agenda }))
  const { lines } = await meetingPageFor(admin, meetingId, "en", pass())
  expect(lines.find(({ label }) => label === "Agenda").text).toBe(text)
})

test("somebody who attends online reads of no room at the later dates either", async () => {
  const { sentSeries, people } = await weeklyOffice()
  const mails = await sentSeries({ joinUrl: "https://video.invalid/a", onlineIds: [people.Ann] })
  expect(toAnn(mails)[0].text).toMatch(/Later dates: .*Online/)
  expect(toAnn(mails)[0].text).not.toContain("Elm")
})

test("the mail with an agenda names the meeting's files", async () => {
  const { admin, sentSeries, edit, on, deliver } = await weeklyOffice()
  await sentSeries()
  const { id: meetingId, eventId } = await on("2027-03-08")
  accepted(await addAttachment(admin, { eventId, meetingId, agendaItem: "", file: pdfFile(["1"], "Figures.pdf") }))
  accepted(await edit(await on("2027-03-08"), "one", { agenda: "Budget" }))
  expect(toAnn(await deliver())[0].text).toContain("Figures")
})

test("a change of the series from the date that stands for it reaches the earlier dates, which keep their room", async () => {
  const { admin, sentSeries, edit, on, rooms, pass } = await weeklyOffice()
  await sentSeries()
  const { id, roomId } = await on("2027-03-01")
  accepted(await edit(await on("2027-03-15"), "following", { roomId: rooms.Oak }))
  const { currentId } = await seriesOfMeeting(admin, await smallMeetingFor(admin, id), pass())
  const current = await on("2027-03-15")
  expect(currentId).toBe(current.id)
  accepted(await edit(current, "all", { joinUrl: "https://meet.example.org/new" }))
  expect(await on("2027-03-01")).toMatchObject({ roomId, joinUrl: "https://meet.example.org/new" })
})

test("a series without an end is announced without one", async () => {
  const { sentSeries } = await weeklyOffice()
  expect(toAnn(await sentSeries({ rule: "FREQ=MONTHLY;BYDAY=1MO" }))[0].text).toMatch(
    /Later dates: .* from Apr 5 until further notice/,
  )
})

test("an address that is pasted for somebody on the list is kept", async () => {
  const { sentSeries, edit, on, people } = await weeklyOffice()
  await db().person.update({ where: { id: people.Cy }, data: { email: "" } })
  await sentSeries()
  accepted(await edit(await on("2027-03-01"), "one", { names: "Cy cy@audit.example" }))
  expect(await db().person.findUnique({ where: { id: people.Cy } })).toMatchObject({ email: "cy@audit.example" })
})
