import { expect, test } from "vitest"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { db } from "@/lib/platform/db"
import { hasTasks } from "@/lib/session/tasks/queries/tasks"
import { taskTemplates } from "@/lib/session/tasks/queries/templates"
import { createTask } from "@/lib/session/tasks/store/plan"
import { remindOfTasks } from "@/lib/session/tasks/store/remind"
import { finishTask } from "@/lib/session/tasks/store/work"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { LONDON } from "@/tests/support/office-profile"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"

freshDatabase()

test("a guest of an unpublished event is mailed about a task and finishes it without a result", async () => {
  const { eventId, organiser } = await smallSession("ordinary")
  await saveOfficeProfile(LONDON)
  await db().event.update({ where: { id: eventId }, data: { settings: initialSettings() } })
  await db().task.deleteMany({ where: { eventId } })
  const person = await db().person.create({ data: { name: "Ann Lee", email: "ann@example.org" } })
  const { id: ownerId } = await db().participation.create({
    data: { eventId, personId: person.id, category: "INVITED" },
  })
  expect(await hasTasks(ownerId)).toBe(false)
  const now = at("2027-01-11", "10:00")
  const { id: taskId } = accepted(
    await createTask(organiser, {
      eventId,
      kind: "OTHER",
      title: "Print the badges",
      standard: "",
      meetingId: null,
      priority: 2,
      dueAt: now.toISOString(),
      ownerId,
    }),
  )
  expect(await hasTasks(ownerId)).toBe(true)
  expect(await remindOfTasks(now)).toBe(1)
  const guest = { kind: "delegate", eventId, participationId: ownerId, name: person.name } as const
  accepted(await finishTask(guest, { eventId, taskId, result: "" }, now))
  expect([...(await taskTemplates()).keys()]).toEqual(["Conference", "Board or working meeting"])
})
