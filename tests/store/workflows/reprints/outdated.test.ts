// @module-tag long
import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { archivePart as archiveRunSheets } from "@/lib/day/run-sheet/store/archive"
import { printRunSheet } from "@/lib/day/run-sheet/store/papers"
import { db } from "@/lib/platform/db"
import { printCateringList } from "@/lib/session/documents/store/catering"
import { archivePart as archiveRota } from "@/lib/session/shifts/store/archive"
import { printShifts, printTasksWithDuties } from "@/lib/session/shifts/store/papers"
import { loadAllFindings } from "@/lib/workflows/readiness/queries/stream"
import { loadOutdatedReports } from "@/lib/workflows/reprints/queries/outdated"
import { reprintOutdated } from "@/lib/workflows/reprints/store/reprint"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"
import { addPerson, at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { expectFileAgrees } from "@/tests/support/file-agrees"
import { storeShift } from "@/tests/support/shifts/stored"
import { makeUser } from "@/tests/support/users"

freshDatabase({ forEachTest: true })

const KINDS = ["catering", "run-script", "run-sheet", "run-awards", "rota", "shift-sheets", "notebooks"] as const
type Kind = (typeof KINDS)[number]

/** A session with a run sheet, and a shift each for 安宁 and 白露. 安宁 also has a task. */
async function makeSession() {
  const session = await smallSession()
  const { eventId, organiser, opening: meetingId } = session
  const [an, bai] = [
    await addPerson(eventId, "安宁", null, false, "STAFF"),
    await addPerson(eventId, "白露", null, false, "STAFF"),
  ]
  const hours = { eventId, startsAt: at("2027-01-13", "07:30"), endsAt: at("2027-01-13", "08:00") }
  const desk = await storeShift({ ...hours, post: "签到", place: "大厅" }, [an])
  const door = await storeShift({ ...hours, post: "引导", place: "东门" }, [bai])
  await db().rota.create({ data: { eventId, sentAt: NOW } })
  const task = await db().task.create({ data: { eventId, kind: "OTHER", title: "领取胸牌", ownerId: an } })
  const sheet = ({ script = "现在开会。", lights = "", silent = "奏乐", award = "一等奖" } = {}) => ({
    steps: [
      { id: "first", title: "开会", minutes: 5, script, lights },
      { id: "second", title: silent, minutes: 5 },
    ],
    awards: [{ recipient: "王伟", award, presenter: "" }],
  })
  await db().runSheet.create({ data: { meetingId, content: sheet() } })
  let seconds = 0
  const when = () => ({ now: new Date(+NOW + 1000 * seconds++), locale: "zh-CN" }) as const
  const format = "pdf"
  const printers = {
    catering: () => printCateringList(organiser, { eventId, meeting: meetingId, version: "draft", format }, when()),
    "run-script": () => printRunSheet(organiser, { eventId, meetingId, paper: "script", format }, when()),
    "run-sheet": () => printRunSheet(organiser, { eventId, meetingId, paper: "sheet", format }, when()),
    "run-awards": () => printRunSheet(organiser, { eventId, meetingId, paper: "awards", format }, when()),
    rota: () => printShifts(organiser, { eventId, paper: "rota", of: "", format }, when()),
    "shift-sheets": (of: string) => printShifts(organiser, { eventId, paper: "people", of, format }, when()),
    notebooks: (of: string) => printTasksWithDuties(organiser, { eventId, paper: "notebook", of, format }, when()),
  }
  const event = async () => (await eventFor(organiser, eventId)).event
  const reports = (now = NOW, actor = organiser) => loadOutdatedReports(actor, eventId, now)
  return {
    ...session,
    ...{ an, bai, desk, door, when, event, reports },
    print: async (kind: Kind, of = "") => accepted(await printers[kind](of)),
    outdated: async (now = NOW, actor = organiser) => (await reports(now, actor)).map(({ kind }) => kind).sort(),
    blocking: async () =>
      (await loadAllFindings(await event(), db()))
        .filter(({ code }) => code === "script_print_outdated")
        .map(({ sentence }) => sentence.values.paper)
        .sort(),
    editSheet: (values = {}) => db().runSheet.update({ where: { meetingId }, data: { content: sheet(values) } }),
    editDesk: (data) => db().dutyShift.update({ where: { id: desk }, data }),
    editTask: (data) => db().task.update({ where: { id: task.id }, data }),
    editGuest: (data) => db().participation.update({ where: { id: session.people.王伟 }, data }),
    editMeeting: (data) => db().meeting.update({ where: { id: meetingId }, data }),
    editEvent: (data) => db().event.update({ where: { id: eventId }, data }),
  }
}
type Session = Awaited<ReturnType<typeof makeSession>>
type Edit = keyof Session & `edit${string}`

const RUN = ["run-script", "run-sheet", "run-awards"]
const TITLE = "云溪县第十九届人民代表大会第二次会议"
const start = (time: string) => ({ startsAt: at("2027-01-13", time) })

/** An edit, the values that take it back, the papers that it outdates, and those of them that hold up the sign-off. */
const CHANGES: [string, Edit, object, object, readonly string[], string[]?][] = [
  ["a diet", "editGuest", { diet: "素食" }, { diet: "清真" }, ["catering"]],
  ["a remark", "editGuest", { remark: "晚到" }, { remark: "" }, []],
  [
    "the meeting's start",
    "editMeeting",
    start("08:45"),
    start("08:30"),
    ["catering", "notebooks", ...RUN],
    ["script", "sheet"],
  ],
  ["the event's title", "editEvent", { title: "年会" }, { title: TITLE }, KINDS],
  ["the chair's words", "editSheet", { script: "请安静。" }, {}, ["run-script"], ["script"]],
  ["the lights", "editSheet", { lights: "全亮" }, {}, ["run-sheet"], ["sheet"]],
  ["a step without words", "editSheet", { silent: "奏国歌" }, {}, ["run-sheet"], ["sheet"]],
  ["an award", "editSheet", { award: "二等奖" }, {}, ["run-awards"], ["awards"]],
  ["a shift's place", "editDesk", { place: "西门" }, { place: "大厅" }, ["rota", "shift-sheets", "notebooks"]],
  ["a shift's size", "editDesk", { needed: 3 }, { needed: 1 }, ["rota"]],
  ["instructions", "editDesk", { instructions: "带钥匙" }, { instructions: "" }, ["shift-sheets", "notebooks"]],
  ["a task", "editTask", { title: "领取席卡" }, { title: "领取胸牌" }, ["shift-sheets", "notebooks"]],
  ["the contact", "editEvent", { settings: { contactName: "周主任" } }, { settings: {} }, ["shift-sheets"]],
]

test("each paper is outdated by exactly the changes that it shows, and no longer once they are taken back", async () => {
  const session = await makeSession()
  for (const kind of KINDS) await session.print(kind)
  expect(await session.outdated()).toEqual([])
  for (const [name, edit, change, back, kinds, blocking = []] of CHANGES) {
    await session[edit](change)
    expect.soft(await session.outdated(), name).toEqual([...kinds].sort())
    expect.soft(await session.blocking(), `${name} blocks`).toEqual(blocking)
    await session[edit](back)
    expect.soft(await session.outdated(), `${name} taken back`).toEqual([])
  }
  expect(JSON.stringify(await db().printRecord.findMany())).not.toMatch(/清真|王伟|安宁|领取胸牌/)
})

test("only printed papers are outdated, and printing them again, singly or all at once, clears them", async () => {
  const { eventId, organiser, print, outdated, blocking, editEvent, editSheet, when } = await makeSession()
  await editEvent({ title: "年会" })
  expect(await outdated()).toEqual([])
  for (const kind of KINDS) await print(kind)
  await editEvent({ title: TITLE })
  for (const [done, kind] of KINDS.entries()) {
    expect(await outdated()).toEqual(KINDS.slice(done).sort())
    await print(kind)
  }
  await editEvent({ title: "年会" })
  await editSheet({ script: "请安静。" })
  expect(await blocking()).toEqual(["script"])
  await expectFileAgrees(eventId)
  accepted(await reprintOutdated(organiser, eventId, { ...when(), locale: "en" }))
  expect([await outdated(), await blocking()]).toEqual([[], []])
  expect(codeOf(await reprintOutdated(organiser, eventId, when()))).toBe("nothing_changed")
})

test.each(["shift-sheets", "notebooks"] as const)("%s are outdated person by person", async (kind) => {
  const { eventId, organiser, people, an, bai, desk, door, print, reports, editTask, when } = await makeSession()
  const whose = async () => (await reports()).flatMap(({ people = [] }) => people).sort()
  const reprint = async () => {
    accepted(await reprintOutdated(organiser, eventId, when()))
    expect(await whose()).toEqual([])
    const { contents } = await db().printRecord.findFirstOrThrow({ orderBy: { createdAt: "desc" } })
    return contents.seats.map(([id]) => id)
  }
  await print(kind, bai)
  await editTask({ title: "领取席卡" })
  expect(await whose()).toEqual([])
  await print(kind)
  await editTask({ title: "订水" })
  await db().dutyShift.update({ where: { id: door }, data: { place: "北门" } })
  expect(await whose()).toEqual([an, bai].sort())
  await print(kind, bai)
  expect(await whose()).toEqual([an])
  expect(await reprint()).toEqual([an])

  const hours = { eventId, startsAt: at("2027-01-14", "07:30"), endsAt: at("2027-01-14", "08:00") }
  await storeShift({ ...hours, post: "验票" }, [people.张三])
  expect(await whose()).toEqual([people.张三])
  expect(await reprint()).toEqual([people.张三])
  await db().shiftHolder.deleteMany({ where: { shiftId: { not: desk }, participationId: bai } })
  expect(await whose()).toEqual([bai])
  expect(await reprint()).toEqual(expect.arrayContaining([an, people.张三]))
})

test("time outdates nothing, and papers of what is over or cancelled are not listed", async () => {
  const { print, outdated, editEvent, editMeeting } = await makeSession()
  for (const kind of KINDS) await print(kind)
  expect(await outdated(at("2027-01-13", "08:15"))).toEqual([])
  await editEvent({ title: "年会" })
  expect(await outdated(at("2027-01-14", "08:00"))).toEqual(["notebooks", "rota", "shift-sheets"])
  expect(await outdated(at("2027-01-15", "08:00"))).toEqual([])
  await editMeeting({ cancelledAt: NOW })
  expect(await outdated()).toEqual(["notebooks", "rota", "shift-sheets"])
})

test("a paper of which nothing is left is outdated, until one that says so is printed", async () => {
  const { eventId, organiser, opening: meetingId, print, outdated, when } = await makeSession()
  for (const kind of ["rota", "run-awards", "shift-sheets"] as const) await print(kind)
  await db().dutyShift.deleteMany()
  await db().runSheet.update({ where: { meetingId }, data: { content: { steps: [], awards: [] } } })
  expect(await outdated()).toEqual(["rota", "run-awards", "shift-sheets"])
  accepted(await reprintOutdated(organiser, eventId, when()))
  expect(await outdated()).toEqual([])
})

test("nobody learns of a paper that they may not read, or clears one that they may not print", {
  tags: "ci",
}, async () => {
  const { eventId, outsider, checker, print, outdated, editEvent, when } = await makeSession()
  for (const kind of KINDS) await print(kind)
  await editEvent({ title: "年会" })
  expect(await outdated(NOW, outsider)).toEqual([])
  expect(await outdated(NOW, await makeUser("door", "DOOR", { eventId }))).toEqual(["catering"])
  accepted(await reprintOutdated(checker, eventId, when()))
  expect(await outdated()).toEqual(["catering"])
})

test("a small meeting's list for the caterer has no draft mark, although it has no version", async () => {
  const { print, editEvent } = await makeSession()
  expect((await print("catering")).mark).toBeTruthy()
  await editEvent({ kind: "meeting" })
  expect((await print("catering")).mark).toBeUndefined()
})

test("a copy for the archive replaces no print", async () => {
  const { organiser: actor, print, outdated, editEvent, event, when } = await makeSession()
  for (const kind of ["rota", "run-sheet"] as const) await print(kind)
  await editEvent({ title: "年会" })
  for (const archive of [archiveRota, archiveRunSheets])
    for (const { file } of (await archive({ actor, event: await event(), ...when() })).papers) accepted(await file())
  expect(await outdated()).toEqual(["rota", "run-sheet"])
})

test("papers that only the audit log knows are outdated after the upgrade, until they are printed again", {
  tags: "ci",
}, async () => {
  const { print, outdated } = await makeSession()
  const kinds = ["notebooks", "rota", "shift-sheets"] as const
  for (const kind of kinds) await print(kind)
  await db().printRecord.deleteMany()
  expect(await outdated()).toEqual([])
  const [insert] = readFileSync("prisma/migrations/0149_report_prints/migration.sql", "utf8").split(";")
  await db().$executeRawUnsafe(insert)
  expect(await outdated()).toEqual(kinds)
  for (const kind of kinds) await print(kind)
  expect(await outdated()).toEqual([])
})

test("a caterer's list whose record has no hash is outdated", async () => {
  const { print, outdated } = await makeSession()
  await print("catering")
  await db().printRecord.updateMany({
    data: { contents: { kind: "seats", section: "", seats: [], choices: { digest: "0" } } },
  })
  expect(await outdated()).toEqual(["catering"])
})
