import { expect, test } from "vitest"
import { kindLabels } from "@/lib/core/meetings/queries/kind-labels"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { officeSettings } from "@/lib/core/office/schema"
import { updateOfficeSettings } from "@/lib/core/office/store/settings"
import { wordsFor } from "@/lib/platform/messages"
import { writeWorkbook } from "@/lib/platform/xlsx"
import { exportedPlan } from "@/lib/session/itineraries/queries/export"
import { outgoingOf } from "@/lib/session/itineraries/rules/outgoing"
import { EXPORT_COLUMNS, exportText, scheduleSheet } from "@/lib/session/itineraries/templates/exports"
import { freshDatabase } from "@/tests/support/database"
import { takeSchedule } from "@/tests/support/imports/schedule"
import { makeUser } from "@/tests/support/users"
import { ask, event } from "./stage"

freshDatabase()

test("a schedule that went out with the office's names of kinds comes back with its kinds", async () => {
  const { eventId, actor } = await event()
  const settings = officeSettings.parse({ kindNames: { PLENARY: "大会", MEAL: "工作餐" } })
  expect(await updateOfficeSettings(await makeUser("admin", "ADMINISTRATOR"), settings)).toMatchObject({ ok: true })
  for (const [title, kind, span] of [
    ["第一次大会", "PLENARY", "09:00-10:00"],
    ["午餐", "MEAL", "12:00-13:00"],
    ["座谈", "座谈会", "15:00-16:00"],
  ] as const)
    expect(await createMeeting(actor, ask(eventId, title, span, null, { kind }))).toMatchObject({ ok: true })
  const plan = await exportedPlan(actor, eventId, "draft", new Date(0))
  if (!plan) throw new Error("no plan")
  const kinds = await kindLabels("zh-CN")
  const fields = wordsFor("zh-CN", "schedule")
  const columns = Object.fromEntries(EXPORT_COLUMNS.map((key) => [key, fields(`importing.fields.${key}`)])) as Record<
    (typeof EXPORT_COLUMNS)[number],
    string
  >
  const words = { title: "日程", version: "草稿", columns, kinds }
  const sheet = scheduleSheet(outgoingOf(plan.snapshot, "草稿", { uuidOnly: false, kinds }), words)
  const files = [
    { name: "plan.xlsx", bytes: new Uint8Array(await writeWorkbook([sheet])) },
    { name: "plan.json", bytes: new TextEncoder().encode(exportText(plan.snapshot, "json", words, plan.stamp)) },
  ]
  for (const file of files) {
    const target = await event()
    expect(await takeSchedule(target.actor, target.eventId, file)).toMatchObject({ ok: true })
    const kindsThen = (await meetingPlansOf(target.eventId)).map(({ kind }) => kind)
    expect([file.name, kindsThen]).toEqual([file.name, ["PLENARY", "MEAL", "座谈会"]])
  }
})
