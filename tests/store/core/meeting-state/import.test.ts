// @module-tag long
import { expect, test } from "vitest"
import { FILE_COUNTS } from "@/lib/core/imports/rules/by-hand"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { db } from "@/lib/platform/db"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { ask, event, room } from "@/tests/store/core/meetings/stage"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { seenSchedule, takeSchedule } from "@/tests/support/imports/schedule"

freshDatabase()

test.each([
  ["another start", ["甲,09:10,10:00", "乙,14:00,15:00"], ["error meeting_closed", "create"]],
  ["another end", ["甲,09:00,10:30", "乙,14:00,15:00"], ["error meeting_closed", "create"]],
  ["a second meeting of its name", ["甲,14:00,15:00", "甲,09:00,10:00"], ["create", "unchanged"]],
])("a schedule with %s leaves a closed meeting alone, and the other rows are imported", async (_, rows, expected) => {
  const { eventId, actor } = await event()
  const { id: meetingId } = accepted(await createMeeting(actor, ask(eventId, "甲", "09:00-10:00", await room())))
  accepted(await changeMeetingState(actor, { eventId, meetingId, to: "closed" }, at("2027-01-12", "12:00")))
  const text = ["日期,会议名称,开始,结束", ...rows.map((row) => `2027-01-12,${row}`)].join("\r\n")
  const file = { name: "日程.csv", bytes: new TextEncoder().encode(text) }
  const preview = await seenSchedule(actor, eventId, file, FILE_COUNTS)
  const shown = preview.rows.map(({ status, problems = [] }) => [status, ...problems.map(({ code }) => code)].join(" "))
  expect(shown).toEqual(expected)
  expect(preview.notes).toEqual([])
  expect(accepted(await takeSchedule(actor, eventId, file, FILE_COUNTS)).create).toBe(1)
  expect(await db().meeting.count({ where: { eventId } })).toBe(2)
})
