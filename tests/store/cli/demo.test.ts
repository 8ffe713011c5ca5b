// @module-tag long
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest"
import { statementsFor } from "@/lib/cars/car-accounts/queries/allowances"
import { boardFor } from "@/lib/cars/cars/queries/board"
import { workingDayAfter } from "@/lib/cli/demo/days"
import { loadLivingDemo } from "@/lib/cli/demo/living"
import { must } from "@/lib/cli/demo/must"
import { bodyIdOf } from "@/lib/cli/demo/office"
import { type DemoAccess, demoUsers } from "@/lib/cli/demo-data"
import { bodyLines } from "@/lib/core/directory/queries/body-pages"
import { unitsPage } from "@/lib/core/directory/queries/units"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventsOf } from "@/lib/core/events/queries/list"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { noticeBoard } from "@/lib/core/notices/queries/notices"
import { OPTIONAL_AREAS } from "@/lib/core/office/schema/areas"
import { chooseAreas } from "@/lib/core/office/store/areas"
import { bodyAttendance } from "@/lib/day/absence-rules/queries/across"
import { registersFor } from "@/lib/day/attendance/queries/page-data"
import { dutyFor } from "@/lib/day/duty/queries"
import { incidentsPageData } from "@/lib/day/incidents/queries"
import { materialsOf } from "@/lib/day/materials/queries/materials"
import { isMissing, isReadable } from "@/lib/day/materials/rules/standing"
import { meetingsWithSheets, runSheetFor } from "@/lib/day/run-sheet/queries/sheets"
import { scriptGaps } from "@/lib/day/run-sheet/rules/gaps"
import { votingFor } from "@/lib/day/votes/queries"
import { pollsWhere } from "@/lib/day/votes/queries/polls"
import { waitingDeputies } from "@/lib/deputies/deputy-record/queries/waiting"
import { projectsOf } from "@/lib/deputies/polls/queries/projects"
import { yearAtDesk } from "@/lib/deputies/replies/queries/pages"
import { asEntries } from "@/lib/deputies/replies/rules/merged"
import { promisesOf } from "@/lib/deputies/replies/rules/state"
import { deskPage } from "@/lib/deputies/suggestions/queries/pages"
import { fallsShort } from "@/lib/deputies/suggestions/rules/signers"
import { deskView } from "@/lib/deputies/suggestions/schema/inputs"
import { ledgerPage } from "@/lib/follow-up/follow-up/queries/pages"
import { ledgerView } from "@/lib/follow-up/follow-up/schema/views"
import { calendar as busyElsewhere } from "@/lib/integration/neighbours/queries/calendar"
import { requestsFor } from "@/lib/integration/neighbours/queries/requests"
import { screensFor } from "@/lib/integration/screens/queries/screens"
import type { Role, UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { DEFAULT_ZONE, dayOf } from "@/lib/kernel/zoned"
import { busesFor, pickUpRequests } from "@/lib/logistics/buses/queries/page-data"
import { splitParties } from "@/lib/logistics/buses/rules/propose"
import { costsFor } from "@/lib/logistics/costs/queries/costs"
import { lodgingFor } from "@/lib/logistics/lodging/queries/page-data"
import { guestChanges, guestsAt } from "@/lib/logistics/lodging/rules/hotel-list"
import { mealsFor } from "@/lib/logistics/meals/queries/meals"
import { visitList } from "@/lib/logistics/visits/queries/list"
import { catalogueOf } from "@/lib/platform/catalogue"
import { clock, followClock } from "@/lib/platform/clock"
import { closeDb, db } from "@/lib/platform/db"
import { DEMO_SETTINGS } from "@/lib/platform/demo-mailbox"
import { appointmentsFor, closuresFor } from "@/lib/schedule/bookings/queries/appointments"
import { pendingApprovals } from "@/lib/schedule/bookings/queries/approvals"
import { roomsWeek } from "@/lib/schedule/bookings/queries/week"
import { printPageData } from "@/lib/session/documents/queries/page-data"
import { lettersFor } from "@/lib/session/letters/queries"
import { myTasks } from "@/lib/session/tasks/queries/tasks"
import { callListFor } from "@/lib/session/unit-receipts/queries/calls"
import { roundsPage } from "@/lib/veterans/queries/pages"
import { archivePageData } from "@/lib/workflows/archive/queries/page-data"
import { beginGathering } from "@/lib/workflows/archive/store/archive"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { mailboxFor } from "@/lib/workflows/mailings/queries/mailbox"
import { findingStream, forgetFindings } from "@/lib/workflows/readiness/queries/stream"
import { searchFor } from "@/lib/workflows/search/queries/search"
import { meetingListPage } from "@/lib/workflows/small-meetings/queries/list"
import { todayFor } from "@/lib/workflows/today/queries/today"
import { standingOfYear } from "@/lib/workflows/year/queries/lines"
import { freshDatabase } from "@/tests/support/database"
import { summariseRota } from "./demo-rota"

freshDatabase()

/** Late in the evening of National Day: nobody works, and today's meeting runs past midnight. */
const LOADED_AT = "2026-10-01T23:20:00+08:00"

let access: DemoAccess
let users: Map<Role, UserActor>
const as = (role: Role): UserActor => must(role, users.get(role))

beforeAll(async () => {
  followClock(Date.parse(LOADED_AT))
  for (const [name, value] of Object.entries(DEMO_SETTINGS)) vi.stubEnv(name, value)
  access = await loadLivingDemo()
  users = await demoUsers()
})
afterAll(() => {
  followClock(Date.now())
  vi.unstubAllEnvs()
})

test("no table holds a phone number that could be real", { tags: "ci" }, async () => {
  // Mobile numbers begin with 13 to 19, and no number within an area begins with 0.
  const real = "(?<![0-9A-Za-z_.-])(1[3-9][0-9]{9}|0[1-9][0-9]{1,2}-?[2-9][0-9]{6,7})(?![0-9A-Za-z_-])"
  const found = []
  for (const name of (await catalogueOf(db())).tables.keys()) {
    const sql = `SELECT '${name} ' || substring(t::text FROM $1) AS number FROM "${name}" t WHERE t::text ~ $1 LIMIT 1`
    found.push(...(await db().$queryRawUnsafe(sql, real)))
  }
  expect(found).toEqual([])
  expect(await db().person.count({ where: { phone: { startsWith: "100" } } })).toBeGreaterThan(300)
})

test("Today has a meeting in session for every account, and something that waits for all but the door", async () => {
  const waits = async (role: Role) => (await waitingFor(as(role), clock.now())).map(({ code }) => code)
  for (const actor of users.values()) {
    const { meetings } = await todayFor(actor, clock.now())
    expect.soft(meetings, actor.role).toMatchObject([{ shown: { phase: "inSession", byClock: false } }])
  }
  expect.soft(await waits("ADMINISTRATOR")).not.toEqual([])
  expect.soft(await waits("ORGANISER")).toContain("room_to_approve")
  expect.soft(await waits("CHECKER")).toEqual(expect.arrayContaining(["letter_to_sign", "meeting_notice_to_check"]))
  expect.soft(await waits("CLERK")).toContain("tasks_to_accept")
  expect.soft((await untoldFor(as("ORGANISER"), clock.now())).people).toBe(3)
  const { leaders } = await todayFor(as("ORGANISER"), clock.now())
  expect(leaders.map(({ blocks }) => blocks.length)).toEqual([2, 1, 2, 1, 1])
})

test("nobody who rides in a car is on the list of a meeting of those days, and the roster reaches into next month", async () => {
  const riders = await db().carRider.findMany({ where: { request: { originKind: "form" } } })
  const person = { id: { in: riders.map(({ personId }) => personId) } }
  const event = { kind: "meeting", startsOn: { gte: "2026-10-01", lte: workingDayAfter("2026-10-01", 1) } }
  expect(riders.length).toBeGreaterThan(8)
  expect(await db().participation.count({ where: { person, event, category: "DEPUTY" } })).toBe(0)
  const { facts } = await dutyFor(as("ORGANISER"), OFFICE_ID, new Date("2026-11-20T00:00:00Z"))
  expect(Math.max(...facts.shifts.map(({ to }) => to))).toBeGreaterThan(toMinutes(new Date("2026-11-30")))
})

test("what the committee decided is about the report that it heard", async () => {
  const { meetingId } = await db().minutes.findFirstOrThrow({ where: { letterId: { not: null } } })
  const heard = await db().agendaItem.findFirstOrThrow({ where: { meetingId }, orderBy: { position: "asc" } })
  const decided = await db().followUpItem.findMany({ where: { sourceText: { contains: "云人常纪" } } })
  expect([heard, ...decided].map(({ title }) => title)).toEqual(Array(3).fill(expect.stringContaining("养老服务")))
})

test("the office's pages have something to show", async () => {
  const [actor, now] = [as("ORGANISER"), clock.now()]
  const [from, to] = [toMinutes(now), toMinutes(now) + 21 * 1440]
  const bodyId = await bodyIdOf("standing")
  const across = await bodyAttendance(actor, bodyId, { year: "2026", today: "2026-10-01" }, now)
  const pages = {
    myTasks: (await myTasks(as("CLERK"))).tasks,
    pastMeetings: (await meetingListPage(actor, { when: "past", page: 1, bodyId, now })).lines,
    rooms: await roomsWeek(actor, from, to),
    approvals: (await pendingApprovals(actor, from)).bookings,
    appointments: await appointmentsFor(actor, from, to),
    timeRequests: (await requestsFor(actor, { since: now })).filter(({ state }) => state === "yes"),
    busyElsewhere: await busyElsewhere(actor, { from, to }),
    screens: (await screensFor(as("ADMINISTRATOR")))?.screens,
    closures: await closuresFor(actor, from, to),
    units: (await unitsPage(actor, directoryView.parse({})))?.rows.filter(({ shortName }) => shortName !== ""),
    attendance: across?.meetings,
    records: await waitingDeputies(actor),
    projects: (await projectsOf(await pollsWhere({}))).filter(({ followUp }) => followUp),
    duty: (await dutyFor(actor, OFFICE_ID, now))?.facts.shifts.filter(({ takenAt }) => takenAt !== null),
    statements: (await statementsFor(actor, {}, now))?.statements,
    cars: (await boardFor(actor, workingDayAfter(dayOf(now, DEFAULT_ZONE), 1), now, "zh-CN"))?.plan.requests,
    plans: (await incidentsPageData(actor, OFFICE_ID, now))?.plans,
    followUp: (await ledgerPage(actor, ledgerView.parse({}), now))?.list.rows,
    promises: (await yearAtDesk(actor, 2026, now))?.handlings.flatMap(promisesOf).filter(({ carriedTo }) => carriedTo),
    merged: asEntries((await yearAtDesk(actor, undefined, now))?.handlings ?? []).filter(({ length }) => length === 2),
    checkUps: (await roundsPage(actor, now))?.rows.filter(
      ({ round, tally }) => round.kind === "checkUp" && !round.closed && tally.roll === 42,
    ),
    teamCars: await db().tripStop.findMany({
      where: { request: { originKind: "tour", onwardIds: { isEmpty: false } } },
    }),
    shortMotions: [...((await deskPage(actor, deskView.parse({}), now))?.list?.counts.values() ?? [])].filter(
      fallsShort,
    ),
    closedRounds: (await roundsPage(actor, now))?.rows.filter(({ round }) => round.closed),
  }
  for (const [page, rows] of Object.entries(pages)) expect.soft(rows?.length, page).toBeGreaterThan(0)
  const bodies = (await bodyLines(actor, now))?.filter(({ members, meetings }) => members > 0 && meetings > 0)
  expect(bodies?.map(({ kind }) => kind).sort()).toEqual(["chairpersons", "congress", "staff", "standing"])
})

test("twelve papers are handed out: one can be read, and one numbered copy is not returned", async () => {
  const papers = await materialsOf(must("session", (await eventsOf(as("ORGANISER"), false))[0]).id)
  expect(papers.map(({ state }) => state)).toEqual(Array(12).fill("handedOut"))
  expect(papers.filter((paper) => isReadable(paper, clock.now()))).toHaveLength(1)
  expect(papers.flatMap(({ copies }) => copies.filter(isMissing))).toHaveLength(1)
})

test("the coming session has its delegations on buses, its pick-ups asked for and its meals counted", async () => {
  const [actor, now] = [as("ORGANISER"), clock.now()]
  const [{ id }] = await eventsOf(actor, false)
  const { shuttles, context } = await busesFor(actor, id, now)
  const delegations = new Set(
    context.participants.filter(({ category }) => category === "DEPUTY").map(({ groupId }) => groupId),
  )
  expect([delegations.size, shuttles.length > 0, shuttles.flatMap(({ withoutBus }) => withoutBus)]).toEqual([
    9,
    true,
    [],
  ])
  expect(splitParties(shuttles, context).filter((key) => delegations.has(key))).toEqual([])
  expect((await pickUpRequests(id)).size).toBe(3)
  const { sittings } = await mealsFor(actor, id, now)
  expect(sittings.filter(({ name, planned }) => name === "午餐" && planned.total > 300)).toHaveLength(4)
})

test("last year's session has all its records, and the coming one is in preparation", async () => {
  const [actor, now] = [as("ORGANISER"), clock.now()]
  const events = await eventsOf(actor, false)
  expect(events.map(({ startsOn }) => startsOn)).toEqual(["2026-11-10", "2025-09-23"])
  for (const { id, startsOn } of events) {
    const pages = {
      receipts: (await noticeBoard(actor, id))?.notices.filter(({ answered }) => answered > 0),
      papers: (await lettersFor(actor, id))?.letters,
      calls: (await callListFor(actor, id, null, now))?.rows,
      runSheets: (await meetingsWithSheets(id)).filter(({ runSheet }) => runSheet),
      duty: (await dutyFor(actor, id, now))?.facts.shifts.filter(({ holderId }) => holderId),
      plans: (await incidentsPageData(actor, id, now))?.plans,
    }
    for (const [page, rows] of Object.entries(pages))
      expect.soft(rows?.length, `${page} ${startsOn}`).toBeGreaterThan(0)
  }

  const eventId = must("last session", events[1]).id
  const { meetings } = must("registers", (await registersFor(actor, eventId)) ?? undefined)
  expect.soft(meetings.map(({ state }) => state.phase)).toEqual(["closed", "closed", "closed"])
  const voting = await votingFor(actor, { eventId, meetingId: must("closing", meetings[2]).id }, now)
  expect.soft(voting).toMatchObject({ elections: [{ state: "announced" }], votes: [{ figures: { abstain: 1 } }] })
  expect.soft((await incidentsPageData(actor, eventId, now))?.incidents).toHaveLength(1)
  expect.soft((await printPageData(actor, eventId, "latest"))?.prints).toHaveLength(2)
  // Four approved requests for leave, and the illness on the eve.
  const changes = must("changes", (await changesOf(actor, eventId)) ?? undefined).changes
  expect.soft(changes.map(({ version }) => version?.status)).toEqual(Array(5).fill("PUBLISHED"))
  expect.soft(await db().task.count({ where: { eventId, status: { not: "DONE" } } })).toBe(0)
  // The same people, and not a second copy of each.
  expect(await db().person.count({ where: { name: "苏波" } })).toBe(1)
})

test("the coming session's staff share shifts, and one of them lacks a key", async () => {
  const [{ id }] = await eventsOf(as("ORGANISER"), false)
  expect(await summariseRota(as("ORGANISER"), id)).toEqual({
    isSent: true,
    isAhead: true,
    sharedPosts: new Set(["报到处", "会场引导", "材料分发"]),
    followingPosts: new Set(["会场引导"]),
    people: 9,
    unconfirmed: 3,
    openPlaces: 1,
    conflicts: [],
    problems: [{ text: expect.stringContaining("钥匙"), waits: true }],
  })
})

test("no host script has a gap", async () => {
  const meetings = await db().meeting.findMany({ where: { runSheet: { isNot: null } } })
  const sheets = await Promise.all(
    meetings.map(({ id, eventId }) => runSheetFor(as("ORGANISER"), { eventId, meetingId: id })),
  )
  expect(sheets.map((found) => found?.sheet && scriptGaps(found.sheet, found.context))).toEqual([[], [], []])
})

test("the coming session has 150 people lodged, and nobody without a bed", async () => {
  const [coming] = await eventsOf(as("ORGANISER"), false)
  const { lodging } = must("lodging", (await lodgingFor(as("ORGANISER"), coming.id, clock.now())) ?? undefined)
  expect([lodging.needs.length, lodging.stays.length]).toEqual([150, 150])
  const { hotelId, guests } = await db().hotelList.findFirstOrThrow()
  expect(guestChanges(guests, guestsAt(lodging, hotelId))).toHaveLength(2)
})

test("issued minutes have a scan, and their set text is an annex in the archive", async () => {
  const { eventId } = await db().scan.findFirstOrThrow()
  const annexes = await db().archiveAnnex.findMany({ where: { item: { eventId } }, include: { item: true } })
  expect(annexes.map(({ item }) => item.title)).toEqual([expect.stringMatching(/纪要$/)])
})

test("visits are settled, waiting and approved, and last year's costs are settled", async () => {
  const actor = as("ORGANISER")
  const lists = await Promise.all([visitList(actor, "open"), visitList(actor, "closed")])
  expect(lists.flat().map(({ state, visitors }) => `${state} ${visitors}`)).toEqual([
    "asked 3",
    "approved 8",
    "settled 4",
  ])
  const desks = await Promise.all((await eventsOf(actor, false)).map(({ id }) => costsFor(actor, id)))
  expect(desks.map((desk) => desk?.costs?.signed.settlement?.lines.at(-1)?.kind)).toEqual([undefined, "correction"])
})

test("this year has a plan, and last year's session is archived whole as PDF/A", async () => {
  const [actor, now] = [as("ORGANISER"), clock.now()]
  const states = new Set((await standingOfYear(actor, 2026, now)).map(({ state }) => state))
  expect([...states].sort()).toEqual(["arranged", "done", "overdue", "planned"])
  const [, { id: eventId }] = await eventsOf(actor, false)
  must("archive", await beginGathering(actor, { eventId }, now))
  const desk = await archivePageData(actor, eventId, { now, locale: "zh-CN" })
  expect([desk.pending, desk.items.filter(({ form }) => form !== "archival")]).toEqual([[], []])
  const nouns = desk.items.map(({ key }) => key.split(" ")[0])
  expect(nouns).toEqual(
    expect.arrayContaining(["letters", "documents", "votes", "attendance", "handbook", "costs", "lessons"]),
  )
})

test("only the meeting whose people Today asks to tell is listed as not reached", async () => {
  const lines = async (when) => (await meetingListPage(as("ORGANISER"), { when, now: clock.now() })).lines
  const all = [...(await lines("past")), ...(await lines("upcoming"))]
  expect(all.length).toBeGreaterThan(5)
  expect(all.filter(({ state }) => state === "unreached")).toHaveLength(1)
})

test("one delegation's invitations are in the mailbox, with the logo, and a reminder is scheduled", async () => {
  const { eventId } = await db().scheduledReminder.findFirstOrThrow()
  const mailed = await db().outboxMessage.findMany({ where: { payload: { path: ["eventId"], equals: eventId } } })
  expect(mailed).toHaveLength(await db().participation.count({ where: { eventId, group: { shortName: "南坪" } } }))
  const mailbox = await mailboxFor(as("ORGANISER"), { search: "", page: 1, mail: mailed[0]?.id ?? "" })
  expect(mailbox?.opened?.mail.html).toContain("data:image/png")
  expect(mailbox?.opened?.mail.html).toContain("请按时出席")
})

test("nothing waits to be sent, and loading again changes nothing", async () => {
  expect(await db().outboxMessage.count({ where: { sentAt: null } })).toBe(0)
  const events = await db().event.count()
  expect(await loadLivingDemo()).toEqual(access)
  expect(await db().event.count()).toBe(events)
})

/** The links of what waits for the organiser, of two searches and of all findings. */
async function shown() {
  const actor = as("ORGANISER")
  const orderBy = { id: "asc" } as const
  const words = [
    await db().vehicle.findFirstOrThrow({ orderBy }),
    (await db().veteran.findFirstOrThrow({ include: { person: true }, orderBy: { personId: "asc" } })).person,
  ]
  const paths = (await waitingFor(actor, clock.now())).map(({ href }) => href)
  for (const { name } of words) paths.push(...(await searchFor(actor, null, name)).map(({ href }) => href))
  for (const { id } of await db().event.findMany({ where: { kind: "event" }, select: { id: true }, orderBy })) {
    const { event } = await eventFor(as("ADMINISTRATOR"), id)
    paths.push(...(await findingStream(event)).findings.map(({ mendPath }) => `/${mendPath}`))
  }
  return paths
}

test("what waits, is found or is checked has the same order under every query plan", async () => {
  // Something may fall due between two readings.
  const stopped = vi.spyOn(clock, "now").mockReturnValue(clock.now())
  onTestFinished(() => stopped.mockRestore())
  const [{ name }] = await db().$queryRaw`SELECT current_database()::text AS name`
  const reconnectWith = async (setting) => {
    await db().$executeRawUnsafe(`ALTER ROLE CURRENT_USER IN DATABASE "${name}" ${setting}`)
    await closeDb()
    for (const { id } of await db().event.findMany({ select: { id: true } })) forgetFindings(id)
  }
  const usual = await shown()
  for (const method of ["hashagg", "sort", "seqscan", "nestloop", "hashjoin"]) {
    await reconnectWith(`SET enable_${method} = off`)
    expect.soft(await shown(), method).toEqual(usual)
    await reconnectWith(`RESET enable_${method}`)
  }
})

test("with all areas off, nothing that waits, is found or is checked leads to them; switched on again, all is as before", async () => {
  const actor = as("ORGANISER")
  const optional = (paths) => [
    ...new Set(
      paths.flatMap(
        (path) =>
          /\/(cars|veterans|follow-up|suggestions|lodging|buses|meals|visits|duty|incidents|year)\b/.exec(path)?.[1] ??
          [],
      ),
    ),
  ]
  const roll = async () => (await searchFor(actor, null, "老干部")).filter(({ kind }) => kind === "body")
  expect(await roll()).toHaveLength(1)
  const before = await shown()
  expect(optional(before)).toEqual(expect.arrayContaining(["cars", "veterans", "follow-up", "suggestions"]))
  await chooseAreas(as("ADMINISTRATOR"), { on: [] })
  const off = await shown()
  expect(optional(off)).toEqual([])
  expect(await roll()).toEqual([])
  expect(off.length).toBeGreaterThan(0)
  await chooseAreas(as("ADMINISTRATOR"), { on: [...OPTIONAL_AREAS] })
  expect(await shown()).toEqual(before)
})
