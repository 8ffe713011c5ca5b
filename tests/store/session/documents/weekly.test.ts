import { expect, test } from "vitest"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { readTables } from "@/lib/platform/xlsx"
import { createBooking } from "@/lib/schedule/bookings/store/create"
import { weeklyItems } from "@/lib/session/documents/queries/weekly"
import { weeklyInput } from "@/lib/session/documents/schema/weekly"
import { weeklyFile } from "@/lib/session/documents/store/weekly"
import { ask } from "@/tests/store/core/meetings/stage"
import { book, booking, event, minutesAt, NOW, room, user } from "@/tests/store/schedule/bookings/stage"
import { published } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()
const words = wordsFor("zh-CN", "bookings")
const week = { from: minutesAt("00:00"), to: minutesAt("24:00"), sessions: true }

test("bookings and the meetings of one's own sessions; several under a heading at one time are one; nothing of others", async () => {
  const one = await room()
  const two = await room()
  const { eventId, actor } = await event()
  const heading = await createMeeting(actor, ask(eventId, "各代表团审议", "", null))
  if (!heading.ok) throw new Error(heading.refusal.code)
  const parentId = heading.value.id
  for (const [title, roomId] of [
    ["城关镇代表团审议", one],
    ["东山镇代表团审议", two],
  ] as const)
    await createMeeting(actor, ask(eventId, title, "14:30-17:00", roomId, { parentId }))
  await createMeeting(actor, ask(eventId, "工作餐", "12:00-13:00", null, { kind: "MEAL" }))
  await book(actor, one, "主任会议", "09:00-10:00")
  const clerk = await user("CLERK")
  await createBooking(clerk, booking(one, "人事事项", "11:00-12:00", { confidential: true }), NOW)

  const own = await weeklyItems(actor, week, words)
  expect(own.map(({ title, places }) => [title, places.length]).sort()).toEqual([
    ["", 1],
    ["主任会议", 1],
    ["各代表团审议", 2],
  ])
  expect(JSON.stringify(own)).not.toContain("人事事项")
  // A stranger to the session sees the office's bookings alone.
  expect((await weeklyItems(clerk, week, words)).map((item) => item.title).sort()).toEqual(["主任会议", "人事事项"])
  expect(await weeklyItems(actor, { ...week, sessions: false }, words)).toHaveLength(2)
  expect(await weeklyItems({ kind: "delegate", participationId: "p", eventId, name: "丁" }, week, words)).toEqual([])
})

test("a session stands there as published, whatever was changed since; until then its draft is marked as one", async () => {
  const session = await smallSession("weekly")
  const titles = async () => {
    const items = await weeklyItems(
      session.organiser,
      { ...week, from: week.from - 10_080, to: week.to + 10_080 },
      words,
    )
    return items.filter((item) => item.session !== "").map(({ title, draft }) => `${title} ${draft}`)
  }
  expect(await titles()).toContain("第一次全体会议 true")
  await published(session)
  await db().meeting.update({ where: { id: session.opening }, data: { title: "开幕会" } })
  expect(await titles()).toContain("第一次全体会议 false")
  expect(JSON.stringify(await titles())).not.toContain("开幕会")
})

test("as a spreadsheet each entry is a line of its own, also what is withheld", async () => {
  const clerk = await user("CLERK")
  const roomId = await room()
  await book(clerk, roomId, "=1+1", "15:00-16:00")
  const request = weeklyInput.parse({ day: "2027-01-12", format: "xlsx", sessions: "0" })
  const { bytes, fileName } = await weeklyFile(clerk, request, { now: NOW, locale: "zh-CN" })
  expect(fileName).toBe("一周会议安排 2027年1月11日—1月15日.xlsx")
  const tables = await readTables({ name: fileName, bytes })
  const cells = tables.ok ? tables.value.flatMap((table) => table.rows.flat()) : []
  expect(JSON.stringify(cells)).toContain("15:00–16:00")
  expect(JSON.stringify(cells)).toContain('"=1+1')
})
