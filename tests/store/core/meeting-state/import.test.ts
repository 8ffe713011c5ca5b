import { expect, test } from "vitest"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { importSchedule, previewSchedule } from "@/lib/core/meetings/store/import"
import { FROM_FILE, takeKey } from "@/lib/kernel/sheets/import"
import { db } from "@/lib/platform/db"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { ask, event, room } from "@/tests/store/core/meetings/stage"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { at } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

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
  const { sheets } = accepted(await previewSchedule(actor, eventId, file))
  const choices = { sheets: [...sheets], resolutions: { [takeKey()]: FROM_FILE } }
  const preview = accepted(await previewSchedule(actor, eventId, file, choices))
  const shown = preview.rows.map(({ status, problems }) => [status, ...problems.map(({ code }) => code)].join(" "))
  expect(shown).toEqual(expected)
  expect(preview.notInFile).toEqual([])
  expect(accepted(await importSchedule(actor, eventId, file, choices, preview.digest)).created).toBe(1)
  expect(await db().meeting.count({ where: { eventId } })).toBe(2)
})
