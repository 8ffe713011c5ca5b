import { beforeAll, expect, it } from "vitest"
import type { UserActor } from "@/lib/kernel/actor"
import { DEFAULT_ZONE, stampOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { readPastedNames } from "@/lib/workflows/small-meetings/rules/pasted-names"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let clerk: UserActor
let roomId: string

beforeAll(async () => {
  clerk = await makeUser("丁小满", "CLERK")
  roomId = (await addRoom(clerk, { venue: "机关", layout: "回形", name: "第二会议室", capacity: 24 })).value.id
})

// The meetings begin at 09:00. The tasks are the notice, the papers and the name cards.
it.each([
  ["a month ahead", "03-01T09:00", "03-30", ["03-23 09:00", "03-29 15:00", "03-29 17:30"]],
  ["in the afternoon before", "03-02T15:00", "03-03", ["03-02 17:30", "03-02 17:30", "03-02 17:30"]],
  ["on Friday for Monday", "03-05T10:00", "03-08", ["03-05 17:30", "03-05 17:30", "03-05 17:30"]],
  ["in the evening before", "03-09T19:00", "03-10", ["03-10 09:00", "03-10 09:00", "03-10 09:00"]],
])("the tasks of a meeting that is called %s are due when somebody is at work", async (_, called, day, due) => {
  const form = { title: "座谈会", day: `2027-${day}`, from: "09:00", to: "10:00", roomId, names: "崔毅" }
  const answers = { [readPastedNames(form.names).names[0].key]: "new" }
  const held = await holdMeeting(clerk, holdInput.parse({ ...form, answers }), new Date(`2027-${called}:00+08:00`))
  const tasks = await db().task.findMany({ where: { meetingId: held.value.meetingId }, orderBy: { dueAt: "asc" } })
  expect(tasks.map(({ dueAt }) => stampOf(dueAt, DEFAULT_ZONE).slice(5))).toEqual(due)
})
