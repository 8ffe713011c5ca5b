import { expect, test } from "vitest"
import { createMeeting } from "@/lib/core/meetings/store/create"
import { moveMeetings } from "@/lib/core/meetings/store/move"
import { updateMeeting } from "@/lib/core/meetings/store/update"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { ask, deputy, event, minutesAt, room } from "@/tests/store/core/meetings/stage"
import { freshDatabase } from "@/tests/support/database"
import { readsOf, statementsOf } from "@/tests/support/statements"

freshDatabase()

const TABLES = ["Event", "Meeting", "Participation", "Room"]
const counted = (statements: readonly string[]) => TABLES.map((table) => `${table} ${readsOf(table, statements)}`)

test("a changed meeting reads the plan once: the event is locked once, meetings are read once, and a move reads no people", async () => {
  const { eventId, actor } = await event()
  const hall = await room()
  const other = await room()
  await deputy(eventId)
  const all = { scopeText: "全体代表" }
  const made = await editPlan(createMeeting)(actor, ask(eventId, "一", "09:00-10:00", hall, all))
  if (!made.ok) throw new Error(made.refusal.code)
  const meetingId = made.value.id
  const from = minutesAt("14:00")
  const to = minutesAt("15:00")
  const move = { eventId, meetingId, revision: 0, roomId: other, from, to }
  const moved = await statementsOf(async () =>
    expect(await editPlan(moveMeetings)(actor, { eventId, moves: [move] })).toMatchObject({ ok: true }),
  )
  // The lock, and the event with its settings; the meetings once; all rooms,
  // and the margins of those that were locked.
  expect(counted(moved)).toEqual(["Event 2", "Meeting 1", "Participation 0", "Room 2"])
  expect(moved.filter((text) => text.includes("FOR UPDATE"))).toHaveLength(1)
  const fields = { ...ask(eventId, "一", "16:00-17:00", hall, all), meetingId, revision: 1 }
  const updated = await statementsOf(async () =>
    expect(await editPlan(updateMeeting)(actor, fields)).toMatchObject({ ok: true }),
  )
  // The meeting itself is read again with what the form made of it.
  expect(counted(updated).filter((one) => !one.startsWith("Meeting"))).toEqual(["Event 2", "Participation 1", "Room 2"])
})
