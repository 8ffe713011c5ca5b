import { afterEach, expect, test, vi } from "vitest"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { updateMeetingInput } from "@/lib/core/meetings/schema"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { db } from "@/lib/platform/db"
import { createPlan } from "@/lib/seating/store/plan"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { freshDatabase } from "@/tests/support/database"
import { accepted } from "@/tests/support/small-office"
import { weeklyOffice } from "./weekly"

freshDatabase()
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

test("a meeting keeps its chart when an undo on the schedule brings back free seating", async () => {
  const { admin, hold, meetings, formOf } = await weeklyOffice()
  accepted(await hold({ rule: "" }))
  const [{ id: meetingId, eventId }] = await meetings()
  const [plan] = await meetingPlansOf(eventId)
  const when = { day: "2027-03-01", from: "09:00", to: "10:00" }
  const assigned = updateMeetingInput.parse({ ...plan, ...when, eventId, meetingId, freeSeating: false })
  accepted(await editPlan(updateMeeting)(admin, assigned))
  const step = await db().step.findFirstOrThrow({ where: { eventId, area: "meetings" }, orderBy: { id: "desc" } })
  accepted(await editPlan(createPlan)(admin, { eventId, meetingId }))
  accepted(await editPlan(undoOrRedo)(admin, { eventId, stepId: String(step.id), redo: false }))
  const [meeting] = await meetings()
  expect(meeting.freeSeating).toBe(true)
  expect((await formOf(meeting)).assignsSeats).toBe(true)
})
