import { expect, test } from "vitest"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { parseScope } from "@/lib/core/meetings/rules/scope"
import { db } from "@/lib/platform/db"
import { cateringPlan } from "@/lib/session/documents/queries/catering"
import { planToPrint } from "@/lib/session/documents/queries/plan"
import { SHIPPED_TEMPLATES } from "@/lib/session/tasks/data/templates"
import { loadOwnerChoices } from "@/lib/session/tasks/queries/owners"
import { hasTasks, myTasks } from "@/lib/session/tasks/queries/tasks"
import { taskTemplates } from "@/lib/session/tasks/queries/templates"
import { readTaskLine } from "@/lib/session/tasks/rules/line"
import { createTask } from "@/lib/session/tasks/store/plan"
import { finishTask } from "@/lib/session/tasks/store/work"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { LONDON } from "@/tests/support/office-profile"
import { remindOfTasks } from "@/tests/support/reminders"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"

freshDatabase()

test("a guest of an unpublished event is mailed about a task and finishes it without a result", async () => {
  const { eventId, organiser } = await smallSession("ordinary")
  await saveOfficeProfile(LONDON)
  expect([...(await taskTemplates(eventId)).keys()]).toEqual(Object.keys(SHIPPED_TEMPLATES))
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
  expect([...(await taskTemplates(eventId)).keys()]).toEqual(["Conference", "Board or working meeting"])
})

test("an unlisted organiser owns tasks without attending, and a late guest is catered for", async () => {
  const { eventId, organiser } = await smallSession("alone")
  await db().event.update({ where: { id: eventId }, data: { settings: initialSettings("ordinary") } })
  const before = accepted(await planToPrint(organiser, eventId, "draft"))
  await db().user.update({ where: { id: organiser.id }, data: { displayName: "Kate Ryan" } })
  const staff = (await loadOwnerChoices(organiser, eventId)) ?? []
  const context = {
    staff,
    meetings: [],
    now: at("2027-01-11", "10:00"),
    leadGround: await leadContextOf(before.access.event),
  }
  for (const line of [
    "Kate send the list by Friday",
    "I'll send the list",
    "me: send the list",
    "明天下午3点前 我发名单",
    "我们发名单",
  ])
    accepted(await createTask(organiser, { ...readTaskLine(line, context).task, eventId, kind: "OTHER", standard: "" }))
  const { tasks } = await myTasks(organiser)
  expect(tasks.map(({ title }) => title).sort()).toEqual([...Array(3).fill("Send the list"), "发名单"])

  const person = await db().person.create({ data: { name: "Nina Ross" } })
  const guest = await db().participation.create({ data: { eventId, personId: person.id, category: "DEPUTY" } })
  const { people, meetings } = await cateringPlan(organiser, { ...before, version: 1 })
  expect(meetings.flatMap(({ attend }) => attend)).toContain(guest.id)
  const everyone = resolveScope(parseScope("Everyone", { groups: [], participants: people }).items, people, ["ATTEND"])
  expect(everyone).toContain(guest.id)
  expect(everyone).not.toContain(tasks[0]?.ownerId)
})
