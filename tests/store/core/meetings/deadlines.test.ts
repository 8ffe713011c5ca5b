import { expect, test } from "vitest"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { db } from "@/lib/platform/db"
import { freshDatabase } from "@/tests/support/database"
import { moveMeeting } from "@/tests/support/move-meeting"
import { ask, event, minutesAt } from "./stage"

freshDatabase()

test("relative deadlines stay as far from their meeting as they were and dates stay, however it moves", async () => {
  const { eventId, actor } = await event()
  const made = await createMeeting(actor, ask(eventId, "全会", "09:00-10:00", null))
  if (!made.ok) throw new Error(made.refusal.code)
  const meetingId = made.value.id
  const task = (title: string, more: object) =>
    db().task.create({
      data: { eventId, meetingId, kind: "OTHER", title, dueAt: new Date("2027-01-11T09:00Z"), ...more },
    })
  await task("桌牌", { leadMinutes: 16 * 60 })
  await task("送审", {})
  await task("材料", { leadMinutes: 16 * 60, status: "DONE" })
  await task("另定", { dueAt: null })
  await task("其他会议", { meetingId: null })
  const due = async () => {
    const rows = await db().task.findMany({ where: { eventId }, orderBy: { title: "asc" } })
    return Object.fromEntries(rows.map(({ title, dueAt }) => [title, dueAt?.toISOString().slice(5, 16) ?? null]))
  }
  const others = { 送审: "01-11T09:00", 材料: "01-11T09:00", 另定: null, 其他会议: "01-11T09:00" }
  const to = { from: minutesAt("11:00"), to: minutesAt("12:00"), roomId: null, family: false }
  expect((await moveMeeting(actor, { eventId, meetingId, revision: 0, ...to })).ok).toBe(true)
  expect(await due()).toEqual({ ...others, 桌牌: "01-11T11:00" })
  const form = { ...ask(eventId, "全会", "08:30-10:00", null), meetingId, revision: 1 }
  expect((await updateMeeting(actor, form)).ok).toBe(true)
  expect(await due()).toEqual({ ...others, 桌牌: "01-11T08:30" })
})
