import { expect, onTestFinished, test, vi } from "vitest"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { workingDay } from "@/lib/core/office/rules/working-day"
import { officeSettings } from "@/lib/core/office/schema"
import { updateOfficeSettings } from "@/lib/core/office/store/settings"
import { fromMinutes } from "@/lib/kernel/interval"
import { stampOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { draftLetter } from "@/lib/session/letters/store/letters"
import { provisionalYearsIn, taskRecords } from "@/lib/session/tasks/queries/tasks"
import { readTaskLine } from "@/lib/session/tasks/rules/line"
import { previewHolidayNotice } from "@/lib/workflows/holidays/queries"
import { enterHolidayNotice, removeHolidayNotice } from "@/lib/workflows/holidays/store"
import { plenaryWithStaff } from "@/tests/store/session/tasks/stage"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { noticeOf } from "@/tests/support/holiday-notices"
import { lineGround } from "@/tests/support/task-line"
import { makeUser } from "@/tests/support/users"
import { accepted, codeOf } from "../publishing/flow"

freshDatabase({ forEachTest: true })
filesAgree()

const NOW = new Date("2026-12-20T09:00+08:00")
/** It gives Monday 4 January off, and has Saturday 9 January worked. The plenary is on Tuesday 12 January. */
const notice = { text: noticeOf(2027) }
const stamp = (minutes: number | null) => minutes && stampOf(fromMinutes(minutes), "Asia/Shanghai").slice(5)

async function planned() {
  const stage = await plenaryWithStaff()
  const { eventId, actor, addTask } = stage
  await addTask("印材料", { leadDays: 2 })
  await addTask("开门", { leadMinutes: 4320 })
  await addTask("订房", { dueAt: "2027-01-04T18:00:00+08:00" })
  const done = await addTask("发通知", { leadDays: 3 })
  await db().task.update({ where: { id: done }, data: { status: "DONE", doneAt: NOW, result: "已发" } })
  await db().event.update({ where: { id: eventId }, data: { settings: { limits: { noticeDays: 3 } } } })
  accepted(await draftLetter(actor, { eventId, kind: "meeting", meetingId: null }))
  const shift = (day: string, plannedAs: string) => ({
    eventId,
    role: "staff",
    plannedAs,
    startsAt: new Date(`2027-01-${day}T08:00+08:00`),
    endsAt: new Date(`2027-01-${day}T20:00+08:00`),
  })
  await db().dutyShift.createMany({ data: [shift("08", "workday"), shift("09", "weekend")] })
  return { ...stage, admin: await makeUser("admin", "ADMINISTRATOR") }
}

test("a notice is previewed without a write, moves what it listed, and can be taken out again", async () => {
  const { admin, deadlines } = await planned()
  const before = await deadlines()
  const { changes } = accepted(await previewHolidayNotice(admin, notice, NOW))
  const [event] = changes.events
  expect(event?.deadlines.map(({ of, from, to }) => [of, stamp(from), stamp(to)])).toEqual([
    ["task", "01-04 18:00", null],
    ["task", "01-08 17:30", "01-09 17:30"],
    ["letter", "01-08 23:59", "01-09 23:59"],
  ])
  expect(event?.shifts.map(({ from, was, is }) => [stamp(from), was, is])).toEqual([
    ["01-09 08:00", "weekend", "workday"],
  ])
  expect(await deadlines()).toEqual(before)

  expect(accepted(await enterHolidayNotice(admin, notice, NOW))).toEqual({ year: 2027, changes })
  expect(await deadlines()).toEqual({ ...before, 印材料: "01-09 17:30" })
  expect(await db().auditEntry.count({ where: { actorId: admin.id } })).toBe(2)
  expect(accepted(await previewHolidayNotice(admin, notice, NOW))).toMatchObject({
    replaces: true,
    changes: { events: [] },
  })

  accepted(await removeHolidayNotice(admin, { year: 2027 }, NOW))
  expect(await deadlines()).toEqual(before)
  expect(codeOf(await removeHolidayNotice(admin, { year: 2027 }, NOW))).toBe("no_such_holiday_notice")
})

test("a typed deadline is counted again from the day of typing, and one whose origin is not known is listed", async () => {
  const { eventId, addTask, deadlines } = await plenaryWithStaff()
  const admin = await makeUser("admin", "ADMINISTRATOR")
  const context = lineGround([])
  const time = vi.spyOn(clock, "now").mockReturnValue(context.now)
  onTestFinished(() => time.mockRestore())
  const type = (line: string) => {
    const { task, dueWords } = readTaskLine(line, context)
    return addTask(task.title, { dueAt: task.dueAt, meetingId: null, dueWords })
  }
  await type("陆翔 20个工作日内 整理会议档案")
  await type("春节后上班第一天 陆翔 下午3点前 收心")
  await type("3月1日前 陆翔 结账")
  const changed = await type("30个工作日内 陆翔 改期")
  await db().task.update({ where: { id: changed }, data: { dueAt: new Date("2027-03-02T18:00+08:00") } })
  const unknown = (title: string, due: string) => ({ eventId, kind: "OTHER", title, dueAt: new Date(`${due}+08:00`) })
  await db().task.createMany({ data: [unknown("导入", "2027-03-03T18:00"), unknown("年前", "2026-12-30T18:00")] })
  await addTask("印材料", { leadDays: 1 })
  const years = async () => provisionalYearsIn(eventId, await taskRecords(eventId))
  expect(await years()).toEqual([2027])
  const before = await deadlines()

  const later = new Date("2027-01-20T09:00+08:00")
  time.mockReturnValue(later)
  const [event] = accepted(await enterHolidayNotice(admin, notice, later)).changes.events
  expect(event?.deadlines.map(({ title, from, to, doubtful }) => [title, stamp(from), stamp(to) ?? doubtful])).toEqual([
    ["整理会议档案", "02-03 18:00", "02-01 18:00"],
    ["收心", "02-11 15:00", "02-15 15:00"],
    ["改期", "03-02 18:00", true],
    ["导入", "03-03 18:00", true],
  ])
  expect(await deadlines()).toEqual({ ...before, 收心: "02-15 15:00", 整理会议档案: "02-01 18:00" })
  expect(await years()).toEqual([])

  accepted(await removeHolidayNotice(admin, { year: 2027 }, later))
  expect(await deadlines()).toEqual(before)
})

test("only administrators enter a notice, and changes in events that they do not see are only counted", async () => {
  await planned()
  const organiser = await makeUser("organiser", "ORGANISER")
  expect(codeOf(await enterHolidayNotice(organiser, notice, NOW))).toBe("not_allowed")
  const officer = await makeUser("officer", "SYSTEM_ADMINISTRATOR")
  expect(accepted(await enterHolidayNotice(officer, notice, NOW)).changes).toEqual({ events: [], hidden: 4 })
})

test("saving the settings keeps the notice, and the office's own day comes first", async () => {
  const admin = await makeUser("admin", "ADMINISTRATOR")
  accepted(await enterHolidayNotice(admin, notice, NOW))
  accepted(await updateOfficeSettings(admin, officeSettings.parse({ ownDays: { "2027-02-12": true } })))
  const { ownDays } = await officeSettingsOf()
  expect(["2027-02-11", "2027-02-12"].map((day) => workingDay(day, ownDays).works)).toEqual([false, true])
  expect(accepted(await previewHolidayNotice(admin, notice, NOW)).overridden).toEqual(["2027-02-12"])
})
