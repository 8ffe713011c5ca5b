// @module-tag long
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest"
import { LONE_ORGANISER } from "@/lib/cli/demo/accounts"
import { loadAssembly } from "@/lib/cli/demo/assembly/load"
import { loadOfficeWeek } from "@/lib/cli/demo/assembly/week"
import { demoUser } from "@/lib/cli/demo-data"
import { auditWords } from "@/lib/core/audit/queries/words"
import { eventFor } from "@/lib/core/events/queries/access"
import { guestListFor } from "@/lib/core/guest-list/queries/table"
import { listUnmatchedSessions } from "@/lib/core/meetings/queries/unmatched"
import { listNamedLayouts } from "@/lib/core/venues/queries/named-layouts"
import { materialsOf } from "@/lib/day/materials/queries/materials"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { blocksPublishing } from "@/lib/kernel/severity"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { DEMO_SETTINGS } from "@/lib/platform/demo-mailbox"
import { seatingPlanFor } from "@/lib/seating/queries/plan"
import { DOCUMENT_KINDS, SHEET_KINDS } from "@/lib/session/documents/schema"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { remindersFor } from "@/lib/workflows/mailings/queries/reminders"
import { findCheckTurnedOff } from "@/lib/workflows/publishing/queries/check-turned-off"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { meetingListPage } from "@/lib/workflows/small-meetings/queries/list"
import { chineseIn } from "@/tests/support/chinese-text"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { act, actAs, get } from "@/tests/support/releases/visitor"
import { summariseRota } from "./demo-rota"

freshDatabase()

let eventId = ""
let link = ""
const readEvent = async () => (await eventFor(THE_PROGRAM, eventId)).event
const meeting = (title) => db().meeting.findFirstOrThrow({ where: { title } })

beforeAll(async () => {
  for (const [name, value] of Object.entries(DEMO_SETTINGS)) vi.stubEnv(name, value)
  link = (await loadAssembly()).delegateLink
  eventId = (await db().event.findFirstOrThrow({ where: { kind: "event" } })).id
  await actAs("organiser")
})
afterAll(() => vi.unstubAllEnvs())

test("the schedule opens without a warning about attendees", async () => {
  expect(await listUnmatchedSessions(THE_PROGRAM, eventId)).toEqual([])
})

test("it has parties, meals and a full workshop", async () => {
  const { rows, totals } = await guestListFor(THE_PROGRAM, eventId, { columns: "" }, "en")
  expect(rows.filter(({ guestOfId }) => guestOfId).map(({ name }) => name)).toEqual([
    "Sam Abbott",
    "Guest of Martin Hale",
  ])
  const lines = Object.fromEntries(totals.flatMap((total) => total.lines).map((line) => [line.label, line]))
  expect(lines["Healthy soil"]).toMatchObject({ count: 20, places: 20, waiting: 2 })
  expect(lines.Salmon.count).toBeGreaterThan(20)
})

test("it has delegations, nested meetings, owned tasks, a late change and one conflict, and is loaded once", async () => {
  expect((await loadAssembly()).delegateLink).toBe(link)
  expect(await db().group.count()).toBe(4)
  expect(await db().group.count({ where: { name: "North delegation", shortName: "North" } })).toBe(1)
  expect(await db().meeting.count({ where: { parentId: { not: null } } })).toBe(4)
  expect(await db().person.count({ where: { isPlaceholder: true } })).toBe(2)
  expect(await db().seatingPlan.count()).toBe(3)
  expect(await db().task.count({ where: { ownerId: { not: null } } })).toBe(4)
  expect(await db().task.count({ where: { ownerId: null } })).toBe(0)
  expect(await db().lateChange.count()).toBe(1)
  const { findings } = await findingStream(await readEvent())
  expect(findings.filter(blocksPublishing).map(({ code }) => code)).toEqual(["room_taken"])
  // The open workshop may fill its room, so the small committee moves.
  expect(findings[0].cures()[0].path).toContain((await meeting("Finance committee")).id)
  expect(findings.map(({ code }) => code)).not.toContain("leaders_in_audience")
})

test("its dinner has a compact floor plan with everybody seated, which its room keeps by name", async () => {
  const { id, roomId } = await meeting("Annual dinner")
  const { geometry, unseatedIds, seats } = (await seatingPlanFor(THE_PROGRAM, eventId, id)).plan
  expect([geometry.width, geometry.height, seats.length, unseatedIds.length]).toEqual([40, 34, 80, 0])
  expect([...geometry.zones, ...geometry.doors].map(({ name, x, y }) => `${name} ${x} ${y}`)).toEqual([
    "Stage 20 2.5",
    "Dance floor 20 9.5",
    "Bar 34 2",
    "Main door 13.5 34",
    "Terrace door 0 4",
  ])
  expect(await listNamedLayouts(THE_PROGRAM, roomId)).toMatchObject([{ name: "Dinner dance", seats: 80 }])
})

test("its volunteers share shifts, and one of them lacks a key", async () => {
  expect(await summariseRota(await demoUser(LONE_ORGANISER), eventId)).toEqual({
    isSent: true,
    isAhead: true,
    sharedPosts: new Set(["Front desk", "Room host", "Cloakroom"]),
    followingPosts: new Set(["Room host"]),
    people: 12,
    unconfirmed: 3,
    openPlaces: 2,
    conflicts: [],
    problems: [{ text: expect.stringContaining("no key"), waits: true }],
  })
})

test("its people are told, and a reminder is scheduled", async () => {
  const organiser = await demoUser(LONE_ORGANISER)
  expect((await untoldFor(organiser, clock.now())).people).toBe(0)
  expect(await db().outboxMessage.count({ where: { sentAt: null } })).toBe(0)
  expect((await remindersFor(organiser, eventId, clock.now())).reminders).toMatchObject([{ state: "scheduled" }])
})

test("its general meeting has two files, which the invitations name and which are no papers to print", async () => {
  const { id } = await meeting("Annual General Meeting")
  expect(await (await get(link)).text()).toMatch(new RegExp(`/materials#${id}"[^>]*>2 files<`))
  const mails = await db().outboxMessage.findMany({ where: { kind: "notice" } })
  expect(JSON.stringify(mails.map(({ payload }) => payload))).toMatch(
    /Files for “Annual General Meeting”.{9,30}: Trustees’ report.pdf(,| and) Annual accounts.xlsx/,
  )
  expect(await materialsOf(eventId)).toEqual([])
})

test("its mails and calendars have no Chinese", async () => {
  const mails = await db().outboxMessage.findMany()
  expect(mails.length).toBeGreaterThan(76)
  expect(chineseIn(JSON.stringify(mails.map(({ payload }) => payload)))).toEqual([])
  const calendar = await (await get(`${link}/calendar.ics`)).text()
  expect(calendar).toContain("Opening plenary")
  expect(chineseIn(calendar)).toEqual([])
})

test.each([
  ...DOCUMENT_KINDS.filter((kind) => !["card-changes", "schedule-picture"].includes(kind)).map(
    (kind) => `${kind}?format=pdf`,
  ),
  ...SHEET_KINDS.map((kind) => `${kind}?format=xlsx`),
  ...["pdf", "xlsx", "docx"].map((format) => `catering?format=${format}`),
  ...["breakdown", "assignment", "notebook"].map((paper) => `tasks?paper=${paper}`),
  "attendance?paper=badges",
  "handbook?form=pages",
])("the paper %s has no Chinese, nor has its file's name", async (paper) => {
  const { id } = await meeting(/table-|catering|floor-plan|poster/.test(paper) ? "Annual dinner" : "Opening plenary")
  const answer = await get(`/api/events/${eventId}/documents/${paper}&meeting=${id}`)
  const text = await textInFile(Buffer.from(await answer.arrayBuffer()))
  expect(answer.status, text.slice(0, 200)).toBe(200)
  // The themes of Office files list fonts for every script.
  expect(
    chineseIn(text.replace(/<a:font [^>]*>/g, "") + decodeURIComponent(answer.headers.get("content-disposition"))),
  ).toEqual([])
})

describe("its lone organiser", () => {
  const publish = async (change = {}) =>
    act("publishDraft", { eventId, draftRevision: (await readEvent()).draftRevision, number: 3, ...change })
  const setCheck = async (secondCheck) =>
    act("updateSettings", { eventId, settings: { ...(await readEvent()).settings, secondCheck } })

  test("has published the plan and the late change unchecked, and a colleague is asked to check neither", async () => {
    expect(await db().planVersion.findMany({ select: { status: true, checkerName: true } })).toEqual(
      Array(2).fill({ status: "PUBLISHED", checkerName: null }),
    )
    const records = await db().auditEntry.findMany({ where: { action: "version.publish" } })
    expect(records.map(({ after }) => after.unchecked)).toEqual([true, true])
    const colleague = { kind: "user", id: "colleague", name: "Sam", role: "ADMINISTRATOR" }
    expect((await waitingFor(colleague, clock.now())).filter(({ code }) => code.endsWith("_to_check"))).toEqual([])
  })

  test("publishes once, only what was previewed, without a conflict, and while the check is off", async () => {
    await expect(publish()).rejects.toThrow("not_ready")
    const { draftRevision } = await readEvent()
    const { id: meetingId, revision, startsAt, endsAt } = await meeting("Finance committee")
    const { id: roomId } = await db().room.findFirstOrThrow({ where: { name: "Library" } })
    await act("moveMeetings", {
      eventId,
      moves: [{ meetingId, revision, from: startsAt / 60_000, to: endsAt / 60_000, roomId }],
    })
    await expect(publish({ draftRevision })).rejects.toThrow("draft_changed")

    await setCheck(true)
    await expect(publish()).rejects.toThrow("check_comes_first")
    expect(await findCheckTurnedOff(eventId)).toBeNull()
    await setCheck(false)
    expect(await findCheckTurnedOff(eventId)).toMatchObject({ actorName: "Helen Carter" })

    expect(await publish()).toMatchObject({ number: 3, affected: 3 })
    await expect(publish()).rejects.toThrow("already_published")
  })
})

test("its week has a weekly, a hybrid and an online meeting, whose people are told, and is loaded once", async () => {
  await loadOfficeWeek()
  await loadOfficeWeek()
  const { lines } = await meetingListPage(await demoUser(LONE_ORGANISER), { when: "upcoming", now: clock.now() })
  expect(lines.map(({ title, dates, state }) => [title, dates, state]).sort()).toEqual([
    ["Board of trustees", undefined, "sent"],
    ["Call with Greenleaf Fund", undefined, "sent"],
    ["Staff meeting", 7, "sent"],
  ])
})

test("each invitee of a meeting has one mail, with the calendar entry in it", async () => {
  const mails = await db().outboxMessage.findMany({
    where: { payload: { path: ["subject"], string_contains: "Board of trustees" } },
  })
  expect(mails.map(({ kind, payload }) => [kind, payload.calendar?.title])).toEqual(
    Array(5).fill(["notice", "Board of trustees"]),
  )
})

test("the audit log names the kind of a meeting in English", async () => {
  const { text } = auditWords("en")
  const entries = await db().auditEntry.findMany({ where: { action: "meeting.create" } })
  expect(entries.length).toBeGreaterThan(5)
  expect(entries.flatMap(({ after }) => chineseIn(text("kind", after.kind)))).toEqual([])
})
