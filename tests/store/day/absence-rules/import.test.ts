import { beforeEach, expect, test } from "vitest"
import { TYPED } from "@/lib/core/imports/schema/preview"
import { previewRecords } from "@/lib/day/absence-rules/queries/import"
import { ownAttendance } from "@/lib/day/absence-rules/queries/records"
import { absencePaperInput } from "@/lib/day/absence-rules/schema/inputs"
import { enterRecords } from "@/lib/day/absence-rules/store/enter"
import { importRecords } from "@/lib/day/absence-rules/store/import"
import { printAbsences } from "@/lib/day/absence-rules/store/papers"
import { db } from "@/lib/platform/db"
import { type OpeningDay, openingDay } from "@/tests/store/day/attendance/day"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { undoImport } from "@/tests/support/imports/undo"
import { newestStep } from "@/tests/support/row-steps"

freshDatabase()

const NOW = new Date("2026-12-01T02:00:00Z")
let day: OpeningDay
beforeEach(async () => {
  await db().enteredAttendance.deleteMany()
  day = await openingDay()
})

const inputOf = (text: string | Uint8Array, name = "考勤.csv") =>
  ({ eventId: day.eventId, file: { name, bytes: Buffer.from(text) }, answers: {}, locale: "zh-CN" }) as const
const preview = async (...file: Parameters<typeof inputOf>) =>
  accepted(await previewRecords(day.organiser, inputOf(...file), NOW))
const take = async (text: string) =>
  importRecords(day.organiser, { ...inputOf(text), digest: (await preview(text)).digest }, NOW)
const stored = async () =>
  (await db().enteredAttendance.findMany({ include: { person: true }, orderBy: { id: "asc" } })).map(
    ({ person, date, standing }) => `${person.name} ${date} ${standing}`,
  )

const GRID = "姓名,常委会（2026.1.20）,常委会（2026.3.20）,职务,备注\n赵四,未签到,病假,委员,在外地\n张三,已签到,√,,"

test("a preview writes nothing, and rows of strangers and of days to come are left out", async () => {
  const list =
    "姓名,日期,会议,到会\n赵四,2026-01-10,常委会,缺席\n无此人,2026-01-10,常委会,出席\n张三,2026-12-02,常委会,出席"
  const { tables } = await preview(list)
  expect(tables[0].rows.map(({ problems }) => problems?.[0]?.code)).toEqual([
    undefined,
    "attendance_not_listed",
    "day_ahead",
  ])
  expect(await stored()).toEqual([])
  expect(codeOf(await previewRecords(day.checker, inputOf(list), NOW))).toBe("no_such_event")
  expect((await importRecords(day.checker, { ...inputOf(list), digest: (await preview(list)).digest }, NOW)).ok).toBe(
    false,
  )
  expect(accepted(await take(list))).toMatchObject({ create: 1, error: 2 })
  expect(codeOf(await take(list))).toBe("nothing_to_import")
})

test("what another event has entered stays as it is", async () => {
  accepted(await take(GRID))
  await db().enteredAttendance.updateMany({ data: { eventId: "deleted" } })
  expect((await preview(GRID.replace("未签到", "√"))).counts).toMatchObject({ unchanged: 4 })
})

test("undo brings back what an import replaced, and names a record that was changed since", async () => {
  accepted(await take(GRID))
  const first = await newestStep()
  const before = await stored()
  expect(accepted(await take(GRID.replace("未签到", "迟到")))).toMatchObject({ update: 1, unchanged: 3 })
  expect(await stored()).toContain("赵四 2026-01-20 late")
  expect(await undoImport(day.organiser, await newestStep())).toEqual([])
  expect(await stored()).toEqual(before)
  accepted(await take(GRID.replace("已签到", "早退")))
  const byHand = { date: "2026-03-20", meeting: "常委会", category: "committee", standing: "late", reason: "" } as const
  accepted(
    await enterRecords(day.organiser, { ...byHand, eventId: day.eventId, participationIds: [day.idOf("赵四")] }, NOW),
  )
  expect((await undoImport(day.organiser, first)).sort()).toEqual(["张三", "赵四"])
  expect(await stored()).toEqual(["张三 2026-01-20 early", "赵四 2026-03-20 late"])
})

test("further columns are exported but not on the person's link, and the export changes nothing", async () => {
  accepted(await take(GRID))
  const input = absencePaperInput.parse({ eventId: day.eventId, paper: "records", period: "2026", format: "xlsx" })
  for (const locale of ["zh-CN", "en"] as const) {
    const { bytes } = accepted(await printAbsences(day.organiser, input, { now: NOW, locale }))
    const { counts, tables } = await preview(bytes, "明细.xlsx")
    expect(counts).toMatchObject({ unchanged: 4, create: 0, update: 0, error: 0, waiting: 0 })
    expect(tables[0].rows[0].cells).toContain("委员")
  }
  const link = { eventId: day.eventId, participationId: day.idOf("赵四") }
  const own = await ownAttendance(link as Parameters<typeof ownAttendance>[0], "Asia/Shanghai", NOW)
  expect([own.length, JSON.stringify(own).includes("委员")]).toEqual([2, false])
})

test("a column that is named as a meeting of the schedule has its day, and is refused while that is to come", async () => {
  const data = { eventId: day.eventId, kind: "OTHER", position: 99 }
  const at = (date: string) => ({ startsAt: new Date(`${date}T01:00Z`), endsAt: new Date(`${date}T02:00Z`) })
  await db().meeting.create({ data: { ...data, title: "第八次全体会议", ...at("2026-11-20") } })
  await db().meeting.create({ data: { ...data, title: "第九次全体会议", ...at("2026-12-20") } })
  const grid = "姓名,第八次全体会议,第九次全体会议\n赵四,√,√"
  const { questions, tables } = await preview(grid)
  expect(questions.map(({ code, by }) => `${code} ${by}`)).toEqual(["meeting_day assumption", "meeting_day assumption"])
  expect(tables[0].rows.map(({ problems }) => problems?.[0]?.code)).toEqual([undefined, "day_ahead"])
  accepted(await take(grid))
  expect(await stored()).toEqual(["赵四 2026-11-20 present"])
  const answers = { [questions[1].key]: `${TYPED}2025-12-20` }
  expect(accepted(await previewRecords(day.organiser, { ...inputOf(grid), answers }, NOW)).counts.create).toBe(1)
})

test("the preview names each column that it drops or keeps once", async () => {
  const { notes } = await preview("姓名,常委会（2026.1.20）,常委会（2026.3.20）,出席次数,职务\n赵四,√,√,2,委员")
  expect(JSON.stringify(notes).match(/出席次数|职务/g)).toEqual(["出席次数", "职务"])
})

test("a column of a half-day is stored as the meeting that begins then in the event's zone", async () => {
  const times = { startsAt: new Date("2026-10-20T06:30Z"), endsAt: new Date("2026-10-20T08:00Z") }
  await db().meeting.create({
    data: { eventId: day.eventId, kind: "DELEGATION", position: 98, title: "审议报告", ...times },
  })
  await db().event.update({ where: { id: day.eventId }, data: { startsOn: "2026-10-20" } })
  accepted(await take("姓名,10月20日下午\n赵四,√"))
  expect(await db().enteredAttendance.findMany()).toMatchObject([
    { date: "2026-10-20", meeting: "审议报告", category: "delegation" },
  ])
})
