import { execFileSync } from "node:child_process"
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterEach, expect, onTestFinished, test, vi } from "vitest"
import { eventsWithUnreached } from "@/lib/core/notices/queries/unreached"
import { dayAfter } from "@/lib/kernel/when/days"
import { stampOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { reviewCorrection } from "@/lib/workflows/editing/store/review-correction"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { settleWaiting } from "@/lib/workflows/inbox/store"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { currentEventIds } from "@/lib/workflows/personal-page/queries"
import { meetingListPage } from "@/lib/workflows/small-meetings/queries/list"
import { previewMeeting } from "@/lib/workflows/small-meetings/queries/preview"
import { AS_NEW, previewInput, reviewCorrectionInput } from "@/lib/workflows/small-meetings/schema"
import { setMeetingChecker } from "@/lib/workflows/small-meetings/store/office"
import { approveNotices } from "@/lib/workflows/small-meetings/store/series-announce"
import { correctDates } from "@/lib/workflows/small-meetings/store/series-change"
import { expanded } from "@/tests/support/calendar-readers"
import { freshDatabase } from "@/tests/support/database"
import { isInstalled } from "@/tests/support/installed"
import { randomOf } from "@/tests/support/random"
import { makeUser } from "@/tests/support/sample-event"
import { accepted, refusalOf } from "@/tests/support/small-office"
import { weeklyOffice } from "./weekly"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

const namesOf = (mails) => mails.map(({ name }) => name).sort()
const shown = async ({ meetings }) =>
  (await meetings({ cancelledAt: null })).map(
    ({ startsAt, title, room }) => `${stampOf(startsAt, "America/New_York").slice(5)} ${room?.name} ${title}`,
  )

test("each person gets one invitation, with the whole series in words and in their calendar", async () => {
  const office = await weeklyOffice()
  const mails = await office.sentSeries({
    agenda: "Budget",
    choices: [{ recurrenceId: "2027-03-22T09:00", choice: "skip" }],
    rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=7",
  })
  expect(namesOf(mails)).toEqual(["Ann", "Bob", "Cy"])
  expect(mails[0].text).toMatch(/every week on Mon from Mar 8 to Apr 12, 9:00.10:00.AM, Elm\.\nNo meeting on Mar 22\./)
  expect(expanded(office.invitations.Ann)).toEqual(await office.datesOf("Ann"))
  expect((await shown(office)).map((line) => line.slice(6, 11))).toEqual(Array(6).fill("09:00"))
  expect(await db().agendaItem.count()).toBe(1)
  const { lines } = await meetingListPage(office.admin, { when: "upcoming", now: office.pass() })
  expect(lines).toMatchObject([{ title: "Stand-up", dates: 6 }])
})

test("the later dates count as told when the one message has left", async () => {
  const office = await weeklyOffice()
  await office.sentSeries()
  const eventIds = (await office.meetings()).map(({ eventId }) => eventId)
  expect((await eventsWithUnreached(eventIds, office.pass())).size).toBe(6)
  await db().noticeRecipient.updateMany({
    where: { notice: { eventId: eventIds[0] } },
    data: { mailedAt: office.pass() },
  })
  expect((await eventsWithUnreached(eventIds, office.pass())).size).toBe(0)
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

test("people who join or leave from one date on are told once, and the others are not", async () => {
  const office = await weeklyOffice()
  const { on, edit, deliver, people } = office
  await office.sentSeries()
  const names = "Eve Lund, eve@example.org"
  const typed = previewInput.parse({ names, day: "", from: "", to: "", endDay: "" })
  const [{ key }] = accepted(await previewMeeting(office.admin, typed, office.pass())).questions
  accepted(await edit(await on("2027-03-15"), "following", { without: [people.Cy], names, answers: { [key]: "new" } }))
  const mails = await deliver()
  expect(namesOf(mails)).toEqual(["Cy", "Eve Lund"])
  expect(mails.find(({ name }) => name === "Cy").text).toContain("You are not expected at later dates.")
  expect(expanded(office.invitations.Cy)).toHaveLength(2)
  expect(expanded(office.invitations["Eve Lund"])).toHaveLength(4)
  expect(await db().person.count({ where: { name: "Eve Lund" } })).toBe(1)
})

test("a clash needs a choice, a second click makes no second series, and the length is limited", async () => {
  const { hold, rooms, meetings } = await weeklyOffice()
  accepted(await hold({ title: "Audit", day: "2027-03-15", rule: "" }))
  expect(await hold()).toMatchObject({ refusal: { code: "occurrences_undecided", first: "2027-03-15 09:00" } })
  expect(refusalOf(await hold({ from: "16:00", to: "17:00", rule: "FREQ=DAILY;COUNT=105" }))).toBe(
    "too_many_occurrences",
  )
  const choices = [
    {
      recurrenceId: "2027-03-15T09:00",
      choice: "move",
      day: "2027-03-15",
      from: "09:00",
      to: "10:00",
      roomId: rooms.Oak,
    },
  ]
  const [first, second] = await Promise.all([hold({ choices }), hold({ choices })])
  expect([first.ok && second.ok, (await meetings()).length]).toEqual([true, 7])
})

test("the form shows each date's clashes, and offers the next time at which the room and everybody are free", async () => {
  const { admin, hold, rooms, people, pass } = await weeklyOffice()
  accepted(await hold({ title: "Audit", day: "2027-03-08", rule: "", personIds: [people.Ann], roomId: rooms.Oak }))
  accepted(
    await hold({ title: "Review", day: "2027-03-08", from: "10:00", to: "11:30", rule: "", personIds: [people.Dee] }),
  )
  const form = { from: "09:00", to: "10:00", endDay: "", roomId: rooms.Elm, personIds: [people.Ann] }
  const preview = async (more) =>
    accepted(await previewMeeting(admin, previewInput.parse({ ...form, ...more }), pass()))
  const { dates } = await preview({ day: "2027-03-01", roomId: rooms.Oak, rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=3" })
  expect(dates).toMatchObject([
    { clash: null, busy: [] },
    { clash: { by: "Audit" }, busy: [{ name: "Ann" }] },
    { clash: null },
  ])
  const { nextFree } = await preview({ day: "2027-03-08" })
  expect(stampOf(new Date(nextFree.from * 60_000), "America/New_York")).toBe("2027-03-08 11:30")
})

test("a person's page opens with the next three dates, and any later one that they were told about", async () => {
  const { sentSeries, meetings, cancel, people, pass } = await weeklyOffice()
  await sentSeries()
  const all = await meetings()
  accepted(await cancel(all[5], "one"))
  expect((await currentEventIds(people.Ann, pass())).sort()).toEqual([0, 1, 2, 5].map((at) => all[at].eventId).sort())
})

test("a hybrid series gets a new link for all dates, and somebody who attends online is sent to no room", async () => {
  const { sentSeries, people, edit, on, deliver, invitations } = await weeklyOffice()
  await sentSeries({ joinUrl: "https://video.example.org/a", onlineIds: [people.Bob] })
  accepted(await edit(await on("2027-03-01"), "all", { joinUrl: "https://video.example.org/b" }))
  expect(namesOf(await deliver())).toEqual(["Ann", "Bob", "Cy"])
  const placesOf = (name) => [...new Set(expanded(invitations[name]).map((line) => line.split(" @ ")[1]))]
  expect([placesOf("Ann"), placesOf("Bob")]).toEqual([["Elm"], [expect.stringMatching(/^Online.*\/b$/)]])
})

test("a checker approves all dates at once, and a stranger changes none", async () => {
  const office = await weeklyOffice()
  const checker = await makeUser("checker", "CHECKER")
  accepted(await setMeetingChecker(office.admin, { checkerId: checker.id }))
  expect((await office.sentSeries()).filter(({ calendar }) => calendar)).toEqual([])
  const { id: versionId } = await db().planVersion.findFirstOrThrow({ orderBy: { id: "desc" } })
  accepted(await approveNotices(checker, { versionId }, office.pass()))
  expect(namesOf(await office.deliver())).toEqual(["Ann", "Bob", "Cy"])
  expect(expanded(office.invitations.Ann)).toHaveLength(6)
  const form = { ...(await office.formOf(await office.on("2027-03-08"))), scope: "all", title: "Mine" }
  expect(refusalOf(await editPlan(correctDates)(await makeUser("other", "CLERK"), form, office.pass()))).toBe(
    "no_such_meeting",
  )
})

const DAYS = ["SU", "MO", "TU", "WE", "TH", "FR", "SA"]

test.each([1, 2, 3])(
  "after each random edit, calendars have exactly our dates, from at most one mail each (seed %i)",
  async (seed) => {
    const office = await weeklyOffice()
    const { edit, cancel, restore, people, rooms } = office
    const random = randomOf(seed)
    const any = (items) => items[random(items.length)]
    await office.sentSeries()
    let made = 0
    for (let step = 0; step < 10; step++) {
      const now = office.pass(random(3) * 1440)
      const meeting = any(await office.meetings({ startsAt: { gt: now } }))
      if (!meeting) break
      const scope = any(["one", "following", "all"])
      const day = dayAfter(meeting.event.startsOn, any([-1, 1, 2]))
      const hour = 10 + random(8)
      const rule = (first, more = "") =>
        `FREQ=WEEKLY;${more}BYDAY=${DAYS[new Date(first).getUTCDay()]};COUNT=${2 + random(8)}`
      const change = any([
        { title: `Round ${"ABCDEFGHIJ"[step]}` },
        { from: `${hour}:00`, to: `${hour}:45` },
        { roomId: any(Object.values(rooms)) },
        { day, rule: rule(day) },
        { rule: rule(meeting.event.startsOn, any(["", "INTERVAL=2;"])) },
        { personIds: [people.Dee] },
        { without: [people.Cy] },
        null,
      ])
      const outcome = await (meeting.cancelledAt
        ? restore(meeting, scope)
        : change
          ? edit(meeting, scope, change)
          : cancel(meeting, scope))
      if (outcome.ok) made += 1
      else expect(["occurrences_undecided", "room_taken", "in_the_past"]).toContain(outcome.refusal.code)
      const names = namesOf(await office.deliver())
      const about = JSON.stringify({ step, scope, change, on: meeting.event.startsOn })
      expect(names, about).toEqual([...new Set(names)])
      for (const name of Object.keys(people)) {
        const ours = await office.datesOf(name)
        expect(office.invitations[name] ? expanded(office.invitations[name]) : [], `${name} ${about}`).toEqual(ours)
        expect(expanded(await office.feedOf(name)), `feed of ${name} ${about}`).toEqual(ours)
      }
    }
    expect(made).toBeGreaterThan(4)
  },
  120_000,
)

test.runIf(isInstalled("khal"))(
  "a real calendar follows the series across the change of the clocks [needs khal]",
  async () => {
    const home = mkdtempSync(path.join(tmpdir(), "huiwu-khal-"))
    onTestFinished(() => rmSync(home, { recursive: true }))
    mkdirSync(`${home}/own`)
    const formats =
      "local_timezone=UTC\ndefault_timezone=UTC\ntimeformat=%H:%M\ndateformat=%m-%d\nlongdateformat=%Y-%m-%d"
    writeFileSync(
      `${home}/config`,
      `[calendars]\n[[own]]\npath=${home}/own\n[sqlite]\npath=${home}/db\n[locale]\n${formats}\n`,
    )
    const khal = (words, input = "") =>
      execFileSync("khal", ["-c", `${home}/config`, ...words], { input, encoding: "utf8" })
    const office = await weeklyOffice()
    await office.sentSeries({ rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=4" })
    khal(["import", "--batch"], office.invitations.Ann)
    accepted(await office.cancel(await office.on("2027-03-08"), "one"))
    accepted(await office.edit(await office.on("2027-03-22"), "one", { day: "2027-03-23" }))
    await office.deliver()
    khal(["import", "--batch"], office.invitations.Ann)
    const listed = khal(["list", "-df", "", "-f", "{start-date} {start-time}", "2027-02-01", "2027-05-01"])
    expect(listed.trim().split(/\n+/)).toEqual(["03-01 14:00", "03-15 13:00", "03-23 13:00"])
  },
)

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

test("the review names the open tasks of somebody who is removed, and they can be handed on", async () => {
  const office = await weeklyOffice()
  const { people, on } = office
  await office.sentSeries()
  const { eventId, event } = await on("2027-03-15")
  const ownerId = event.participations.find(({ personId }) => personId === people.Bob).id
  const { id } = await db().task.create({ data: { eventId, ownerId, kind: "OTHER", title: "Order sandwiches" } })
  const removal = { without: [people.Bob], scope: "following" }
  const input = reviewCorrectionInput.parse({ ...(await office.formOf(await on("2027-03-08"))), ...removal })
  const { leftTasks, heirs } = accepted(await reviewCorrection(office.admin, input, office.pass(), "en"))
  expect(leftTasks).toEqual([expect.stringMatching(/^Bob: Order sandwiches \(.*Mar 15\)$/)])
  expect(heirs.map(({ name }) => name)).toEqual([office.admin.name, "Ann", "Cy"])
  accepted(await reviewCorrection(office.admin, { ...input, tasksTo: heirs[0].id }, office.pass(), "en"))
  accepted(await office.edit(await on("2027-03-08"), "following", { ...removal, tasksTo: heirs[2].id }))
  const task = await db().task.findUnique({ where: { id }, include: { owner: true } })
  expect(task.owner).toMatchObject({ personId: people.Cy, category: "DEPUTY" })
  expect(await db().participation.count({ where: { id: ownerId, category: "STAFF" } })).toBe(0)
})

test("bare addresses are invited, as the people who have them or under a name made of them", async () => {
  const { admin, hold, on, pass } = await weeklyOffice()
  const names = "len.hart@trustee.example (item 2 only)\nJo Park <jo@example.org>; dee@example.org, <4711@example.org>"
  const when = { day: "2027-03-01", from: "09:00", to: "10:00", endDay: "", agenda: "Minutes\nBudget" }
  const { questions, unread } = accepted(await previewMeeting(admin, previewInput.parse({ ...when, names }), pass()))
  expect([unread, questions.map(({ name, reason }) => `${name} ${reason}`).sort()]).toEqual([
    [],
    ["4711 unknown", "Jo Park unknown", "Len Hart unknown"],
  ])
  const answers = Object.fromEntries(questions.map(({ key }) => [key, AS_NEW]))
  accepted(await hold({ ...when, rule: "", personIds: [], names, answers }))
  const { eventId } = await on("2027-03-01")
  const invited = await db().person.findMany({ where: { participations: { some: { eventId } } } })
  expect(invited.map(({ name, email }) => `${name} ${email}`).sort()).toEqual([
    "4711 4711@example.org",
    "Dee Dee@example.org",
    "Jo Park jo@example.org",
    "Len Hart len.hart@trustee.example",
  ])
  expect(await db().meetingScope.count({ where: { agendaItems: { equals: [2] } } })).toBe(1)
})

test("a series without an end has a year of dates, and Today asks in time for more", async () => {
  const { admin, sentSeries, hold, meetings, on, edit, cancel, restore, deliver, pass, rooms } = await weeklyOffice()
  const rule = "FREQ=MONTHLY;INTERVAL=3;BYDAY=1MO"
  const asked = async () => (await waitingFor(admin, pass(), "en")).filter(({ code }) => code === "series_to_extend")
  await sentSeries({ rule })
  pass(30 * 1440)
  accepted(await edit(await on("2027-06-07"), "all", { rule, note: "Bring lunch" }))
  expect([(await meetings()).length, await asked()]).toEqual([4, []])
  pass(210 * 1440)
  accepted(await cancel(await on("2027-12-06"), "following"))
  expect(await asked()).toEqual([])
  accepted(await restore(await on("2027-12-06"), "following"))
  await deliver()
  const other = accepted(await hold({ rule: "", title: "Audit", day: "2028-03-06" }))
  expect(await asked()).toMatchObject([{ detail: expect.stringContaining("1 needs your decision") }])
  expect((await asked())[0].press).toBeUndefined()
  accepted(await edit((await meetings({ id: other.meetingId }))[0], "one", { roomId: rooms.Oak }))
  await deliver()
  const [{ code, id }] = await asked()
  accepted(await editPlan(settleWaiting)(admin, { code, id }, pass()))
  expect([(await meetings({ title: "Stand-up" })).length, await asked()]).toEqual([8, []])
  expect((await deliver()).map(({ name }) => name).sort()).toEqual(["Ann", "Bob", "Cy"])
  accepted(await edit(await on("2027-12-06"), "all", { rule: `${rule};COUNT=4` }))
  expect(await db().meetingSeries.findMany()).toMatchObject([{ isOpenEnded: false }])
})
