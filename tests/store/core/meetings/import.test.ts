import { readFileSync } from "node:fs"
import ExcelJS from "exceljs"
import { beforeAll, expect, test } from "vitest"
import { importScheduleFile } from "@/lib/cli/demo/import-files"
import { previewSchedule } from "@/lib/core/meetings/queries/import"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { importSchedule } from "@/lib/core/meetings/store/import"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { findingsFor } from "@/lib/schedule/conflicts/queries/findings"
import { previewMove } from "@/lib/schedule/conflicts/queries/preview-move"
import { alternatives } from "@/lib/schedule/conflicts/rules/alternatives"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { unwaiveFinding, waiveFinding } from "@/lib/workflows/readiness/store/waive"
import { freshDatabase } from "@/tests/support/database"
import { seenSchedule, takeSchedule } from "@/tests/support/imports/schedule"
import { moveMeeting } from "@/tests/support/move-meeting"
import { ask } from "@/tests/support/whole-state"
import { seedPeople, seedRooms } from "./sample-base"
import { event, minutesAt, organiser } from "./stage"

freshDatabase()

const NOW = new Date("2027-01-01T00:00:00Z")
const SAMPLE = readFileSync("prisma/sample/county-session/schedule.xlsx")
let eventId: string
let actor: UserActor

beforeAll(async () => {
  ;({ eventId, actor } = await event())
  await seedRooms()
  await seedPeople(eventId)
})

async function corrected(change: (sheet: ExcelJS.Worksheet) => void): Promise<Uint8Array> {
  const book = new ExcelJS.Workbook()
  await book.xlsx.load(SAMPLE as unknown as ArrayBuffer)
  const [sheet] = book.worksheets
  if (sheet) change(sheet)
  return new Uint8Array(await book.xlsx.writeBuffer())
}

const ledgerCounts = async () => {
  const rows = await db().occupancy.findMany({ where: { eventId }, select: { exclusive: true } })
  return [rows.filter((row) => row.exclusive).length, rows.filter((row) => !row.exclusive).length]
}

test("the sample's schedule: preview, import, and the same file again changes nothing", async () => {
  const preview = await seenSchedule(actor, eventId, { name: "schedule.xlsx", bytes: SAMPLE })
  expect(preview).toMatchObject({
    counts: { create: 38, error: 0 },
    questions: [],
    notes: [{ code: "schedule_headings", data: { count: 3 } }],
  })
  expect(await db().meeting.count({ where: { eventId } })).toBe(0)
  expect(await importScheduleFile(actor, eventId, SAMPLE, "schedule.xlsx")).toMatchObject({
    ok: true,
    value: { create: 38, update: 0, unchanged: 0 },
  })
  // 38 meetings, one rides; two of them (8.7 and 10) lose their room to an earlier row.
  expect(await ledgerCounts()).toEqual([35, 2])
  const before = await meetingPlansOf(eventId)
  expect(await importScheduleFile(actor, eventId, SAMPLE, "schedule.xlsx")).toMatchObject({
    ok: true,
    value: { create: 0, update: 0, unchanged: 38 },
  })
  expect(await meetingPlansOf(eventId)).toEqual(before)
})

test("the five faults are found with ways out; taking a way out frees what was contested", async () => {
  const found = await findingsFor(actor, eventId)
  if (!found) throw new Error("no findings")
  expect(found.findings.map(({ finding }) => finding.kind)).toEqual([
    "travel_too_short",
    "room_taken",
    "person_twice",
    "room_taken",
    "room_too_small",
  ])
  const clash = found.findings[1]
  const offer = clash && alternatives(clash.finding, prepare(found.plan))[0]
  if (offer?.kind !== "room") throw new Error("no room offered")
  const meeting = found.plan.meetings.find(({ id }) => id === offer.meetingId)
  expect([meeting?.code, found.plan.rooms.find(({ id }) => id === offer.roomId)?.name]).toEqual(["8.7", "第七会议室"])
  const move = {
    eventId,
    meetingId: offer.meetingId,
    from: meeting?.from ?? 0,
    to: meeting?.to ?? 0,
    roomId: offer.roomId,
    family: false,
  }
  const effect = await previewMove(actor, move)
  if (!effect.ok) throw new Error(effect.refusal.code)
  expect([effect.value.solved.length, effect.value.arising.length, effect.value.people.length]).toEqual([1, 0, 22])
  expect((await moveMeeting(actor, { ...move, revision: meeting?.revision ?? 0 })).ok).toBe(true)
  expect((await findingsFor(actor, eventId))?.open).toBe(4)
  expect(await ledgerCounts()).toEqual([36, 1])
  // 9 to another day: 10 gets its room.
  const nine = found.plan.meetings.find(({ code }) => code === "9")
  if (!nine) throw new Error("no meeting 9")
  const away = {
    eventId,
    meetingId: nine.id,
    revision: 0,
    from: minutesAt("19:00", "2027-01-13"),
    to: minutesAt("20:30", "2027-01-13"),
    roomId: nine.roomId,
    family: false,
  }
  expect((await moveMeeting(actor, away)).ok).toBe(true)
  expect(await ledgerCounts()).toEqual([37, 0])
  expect((await findingsFor(actor, eventId))?.findings.map(({ finding }) => finding.kind)).toEqual([
    "travel_too_short",
    // From there to 19:00 is too short a supper.
    "break_too_short",
    "room_too_small",
  ])
})

test("a corrected file shows what changes, field by field, and what was moved by hand stays until the file is chosen", async () => {
  const bytes = await corrected((sheet) => {
    sheet.getRow(18).getCell(6).value = "10:50"
    sheet.getRow(38).getCell(8).value = "人民会堂 主席团会议室"
  })
  const preview = await seenSchedule(actor, eventId, { name: "改.xlsx", bytes })
  const changed = preview.rows.filter((row) => row.status === "update").map(({ row, changes }) => [row, changes])
  expect(changed).toContainEqual([
    18,
    [
      {
        label: { word: "schedule.importing.fields.time" },
        from: "2027-01-13 10:35–12:00",
        to: "2027-01-13 10:50–12:00",
      },
    ],
  ])
  expect(changed).toContainEqual([
    38,
    [{ label: { word: "schedule.importing.fields.room" }, from: "人民会堂·贵宾室", to: "人民会堂·主席团会议室" }],
  ])
  expect(changed.map(([row]) => row)).toEqual([18, 38])
  const byHand = preview.rows.flatMap(({ row, problems = [] }) =>
    problems.filter(({ code }) => code === "by_hand_stays").map(({ field }) => [row, field]),
  )
  expect(byHand).toEqual([
    [32, "room"],
    [35, "time"],
  ])
  const confirm = () =>
    importSchedule(actor, { eventId, file: { name: "改.xlsx", bytes }, answers: {}, digest: preview.digest })
  expect(await confirm()).toMatchObject({ ok: true, value: { create: 0, update: 2, unchanged: 36 } })
  expect(await confirm()).toEqual({ ok: false, refusal: { code: "import_changed_meanwhile" } })
  const back = await importScheduleFile(actor, eventId, bytes, "改.xlsx")
  expect(back).toMatchObject({ ok: true, value: { create: 0, update: 2, unchanged: 36 } })
})

test("a waiver covers a finding as it is, needs the right to run the event, and dies when the finding changes", async () => {
  const open = async () => (await findingsFor(actor, eventId))?.findings.filter(({ waived }) => waived === null) ?? []
  const [first] = await open()
  const input = { eventId, findingKey: first?.finding.key ?? "", reason: "已与宾馆商定", until: "" }
  const clerk = { ...(await organiser(eventId)), role: "CLERK" } as const
  expect(await waiveFinding(clerk, input, NOW)).toEqual({ ok: false, refusal: { code: "not_allowed" } })
  const count = (await open()).length
  expect((await waiveFinding(actor, input, NOW)).ok).toBe(true)
  expect(await open()).toHaveLength(count - 1)
  expect((await unwaiveFinding(actor, input)).ok).toBe(true)
  expect((await waiveFinding(actor, input, NOW)).ok).toBe(true)
  const meeting = (await meetingPlansOf(eventId)).find(({ id }) => id === first?.finding.a)
  if (!meeting || meeting.from === null || meeting.to === null) throw new Error("no meeting")
  const shifted = {
    eventId,
    meetingId: meeting.id,
    revision: meeting.revision,
    roomId: null,
    from: meeting.from,
    to: meeting.to - 5,
    family: false,
  }
  expect((await moveMeeting(actor, shifted)).ok).toBe(true)
  expect((await waiveFinding(actor, input, NOW)).ok).toBe(false)
})

test("bad files: one sentence, nothing taken in", async () => {
  const before = await db().meeting.count()
  const nothing = await importScheduleFile(
    actor,
    eventId,
    readFileSync("prisma/sample/county-session/hall.json"),
    "hall.json",
  )
  expect(nothing).toMatchObject({ ok: false, refusal: { code: "nothing_to_import" } })
  const other = await importScheduleFile(actor, eventId, new TextEncoder().encode("甲,乙\n1,2\n"), "x.csv")
  expect(other).toMatchObject({ ok: false, refusal: { code: "import_questions_open" } })
  expect(await db().meeting.count()).toBe(before)
})

test("a row on several days and one without an end: asked, imported, and unchanged the second time", async () => {
  const text = "日期,时间,会议名称\n1月13日至14日,20:00-21:00,巡查\n1月13日,晚上9:00,碰头会\n"
  const file = { name: "补充.csv", bytes: new TextEncoder().encode(text) }
  const asked = await seenSchedule(actor, eventId, file)
  expect([asked.rows.map(({ status }) => status), asked.questions.map(({ code }) => code)]).toEqual([
    ["create", "waiting"],
    ["without_end"],
  ])
  const bring = () => takeSchedule(actor, eventId, file, { without_end: "minutes90" })
  expect(await bring()).toMatchObject({ ok: true, value: { create: 2 } })
  expect(await db().meeting.count({ where: { eventId, title: "巡查" } })).toBe(2)
  const [added] = await db().meeting.findMany({ where: { eventId, title: "碰头会" } })
  expect([added?.startsAt, added?.endsAt]).toEqual([new Date("2027-01-13T13:00:00Z"), new Date("2027-01-13T14:30:00Z")])
  expect(await bring()).toMatchObject({ refusal: { code: "nothing_to_import" } })
})

test("a schedule of more meetings than any event has is refused before it is compared", async () => {
  const rows = Array.from({ length: 10_001 }, (_, n) => `1月13日,08:00-09:00,座谈会${n}`)
  const bytes = new TextEncoder().encode(["日期,时间,会议名称", ...rows].join("\n"))
  const preview = await previewSchedule(actor, { eventId, file: { name: "全年.csv", bytes }, answers: {} })
  expect(preview).toEqual({ ok: false, refusal: { code: "too_many_records", most: 10_000 } })
})

test("a meeting without a code that was moved by hand is known by what the last file said, not made a second time", async () => {
  const file = (from: string) => ({
    name: "座谈.csv",
    bytes: new TextEncoder().encode(`日期,时间,会议名称,备注\n1月14日,${from}-21:00,老同志座谈会,带茶杯\n`),
  })
  const meetings = () => db().meeting.findMany({ where: { eventId, title: "老同志座谈会" } })
  expect(await takeSchedule(actor, eventId, file("20:00"))).toMatchObject({ value: { create: 1 } })
  const [made] = await meetings()
  await db().meeting.update({ where: { id: made?.id ?? "" }, data: { startsAt: new Date("2027-01-14T11:00:00Z") } })
  const again = await seenSchedule(actor, eventId, file("20:00"))
  expect(again.rows).toMatchObject([{ status: "unchanged", problems: [{ field: "time", code: "by_hand_stays" }] }])
  expect(await meetings()).toMatchObject([{ startsAt: new Date("2027-01-14T11:00:00Z") }])
})

test("an upgrade takes what stands there for what the file said, but where somebody has changed a meeting since", async () => {
  const bytes = SAMPLE
  expect(await importScheduleFile(actor, eventId, bytes, "schedule.xlsx")).toMatchObject({ ok: true })
  const [moved] = (await meetingPlansOf(eventId)).filter(({ from }) => from !== null)
  const shift = { eventId, meetingId: moved?.id ?? "", revision: moved?.revision ?? 0, roomId: moved?.roomId ?? null }
  const from = moved?.from ?? 0
  const to = (moved?.to ?? 0) - 5
  expect((await moveMeeting(actor, { ...shift, from, to, family: false })).ok).toBe(true)
  const said = () => db().meeting.findMany({ where: { eventId, code: { not: "" } }, orderBy: { id: "asc" } })
  const before = await said()
  await db().meeting.updateMany({ where: { eventId }, data: { imported: {} } })
  const migration = readFileSync("prisma/migrations/0023_imported_meetings/migration.sql", "utf8")
  await ask(process.env.DATABASE_URL ?? "", migration.split(/^ALTER TABLE .*$/m)[1] ?? "")
  for (const [at, { id, startsAt, imported }] of (await said()).entries()) {
    if (id === moved?.id) expect(imported).toEqual({})
    else if (startsAt) expect(imported).toMatchObject(before[at]?.imported as object)
  }
})
