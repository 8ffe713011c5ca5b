import { beforeAll, expect, test } from "vitest"
import { homeOf } from "@/app/_link/home/data"
import { importRosterFile } from "@/lib/cli/demo/import-files"
import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { standingToken } from "@/lib/core/directory/queries/standing-links"
import { enlistPersons } from "@/lib/core/directory/store/enlist"
import { eventFor } from "@/lib/core/events/queries/access"
import { inEventAs } from "@/lib/core/events/store/lock"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { createParticipant } from "@/lib/core/people/store/edit"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import type { UserActor } from "@/lib/kernel/actor"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { db, inTransaction } from "@/lib/platform/db"
import { loadOwnerChoices } from "@/lib/session/tasks/queries/owners"
import { myTasks } from "@/lib/session/tasks/queries/tasks"
import { loadUnaddressedTaskIds } from "@/lib/session/tasks/queries/unaddressed"
import { foldNamesakes } from "@/lib/session/tasks/rules/namesakes"
import { ownerNameIn } from "@/lib/session/tasks/rules/owner-name"
import { createTask, handOverTasks } from "@/lib/session/tasks/store/plan"
import { listUnaddressedOwners } from "@/lib/session/tasks/store/remind"
import { applyTemplate } from "@/lib/session/tasks/store/templates"
import { acceptOwnTasks, acceptTask, finishTask } from "@/lib/session/tasks/store/work"
import { loadUntoldOwners } from "@/lib/workflows/by-hand/queries/list"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { holderAt } from "@/lib/workflows/personal-page/store"
import { snapshotOf } from "@/lib/workflows/readiness/queries/snapshot"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { remindOfTasks } from "@/tests/support/reminders"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const now = at("2027-01-11", "10:00")
let eventId: string
let organiser: UserActor
beforeAll(async () => {
  const session = await smallSession("owners")
  eventId = session.eventId
  organiser = session.organiser
})

const give = (ownerId: string, email = "") =>
  createTask(organiser, {
    eventId,
    ownerId,
    ownerContact: { email, phone: "" },
    kind: "OTHER",
    title: "印材料",
    standard: "",
    meetingId: null,
    helperIds: [],
    priority: 2,
    dueAt: null,
  })
const offered = async (name: string) =>
  (await loadOwnerChoices(organiser, eventId))?.find((choice) => choice.name === name)?.id ?? ""
const attendees = async () => (await participantsOf(eventId)).map(({ id }) => id)

test("a colleague finds and finishes their own task, and no other, without access to the event", async () => {
  const colleague = await makeUser("colleague", "CLERK")
  const { id: taskId } = accepted(await give(await offered(colleague.name)))
  expect((await myTasks(colleague)).tasks).toMatchObject([{ id: taskId }])
  expect((await waitingFor(colleague, now, "zh-CN")).map(({ code }) => code)).toContain("tasks_to_accept")
  accepted(await finishTask(colleague, { eventId, taskId, result: "已印" }, now))
  const other = await db().task.findFirstOrThrow({ where: { eventId, kind: "NOTICE" } })
  expect((await finishTask(colleague, { eventId, taskId: other.id, result: "已发" }, now)).ok).toBe(false)
  expect(await eventFor(colleague, eventId)).toBeNull()
  expect(await loadOwnerChoices(colleague, eventId)).toBeNull()
})

test("somebody of the directory is notified and sees only tasks, until they are added as an attendee", async () => {
  const { id: personId } = await db().person.create({ data: { name: "唐敏", keptFor: "" } })
  const before = await attendees()
  accepted(await give(await offered("唐敏")))
  const id = await offered("唐敏")
  expect(await attendees()).toEqual(before)
  const snapshot = await snapshotOf((await eventFor(organiser, eventId)).event)
  expect(snapshot.plan.participants).toHaveLength(before.length)
  expect(ownerNameIn(snapshot, id)).toBe("唐敏")
  await remindOfTasks(now)
  expect(await db().handMessage.count({ where: { participationId: id } })).toBe(1)

  const token = accepted(await linkTokensFor(organiser, eventId, [id]))[0].path.slice("/p/".length)
  expect(await delegateByToken(token)).toBeNull()
  expect(await delegateByToken(token, "tasks")).toMatchObject({ participationId: id })
  const standing = standingToken(personId)
  await db().standingLink.create({
    data: { id: personId, personId, tokenHash: linkTokenHash(standing), createdById: organiser.id, createdAt: now },
  })
  expect(await homeOf(await holderAt(`/s/${standing}`, now), "zh-CN", now)).toMatchObject({
    events: [],
    lines: [{ text: "待办任务：印材料", href: expect.stringMatching(/\/tasks$/) }],
  })

  accepted(await inTransaction((tx) => enlistPersons(tx, organiser, { eventId, people: [{ personId }] })))
  expect(await attendees()).toContain(id)
  expect(await delegateByToken(token)).not.toBeNull()
})

test("a new name takes over tasks, and keeps its entry when it is added by hand", async () => {
  accepted(await give("new:何小川"))
  accepted(
    await handOverTasks(organiser, { eventId, fromId: await offered("何小川"), toId: "new:方芳", reason: "出差" }),
  )
  const id = await offered("方芳")
  expect(await db().task.count({ where: { ownerId: id } })).toBe(1)
  const { groupName: _, ...blank } = BLANK_PERSON
  expect(accepted(await createParticipant(organiser, { ...blank, eventId, name: "方芳", groupId: "" })).id).toBe(id)
  expect(await attendees()).toContain(id)
})

test("a placeholder and a person whom the organiser may not see are neither offered nor accepted", async () => {
  const hidden = await db().person.create({ data: { name: "罗隐" } })
  const unit = await db().person.create({ data: { name: "县财政局", isPlaceholder: true } })
  const place = await db().participation.create({ data: { eventId, personId: unit.id, category: "STAFF" } })
  expect([await offered(hidden.name), await offered(unit.name)]).toEqual(["", ""])
  for (const id of [`person:${hidden.id}`, place.id])
    expect(await give(id)).toMatchObject({ refusal: { code: "no_such_person" } })
})

test("a template gives 25 tasks with the three key tasks, and the rest on request", async () => {
  const apply = async (all: boolean) =>
    accepted(await applyTemplate(organiser, { eventId, name: "人民代表大会会议", meetingId: null, all }))
  const first = await apply(false)
  expect([first.tasks, (await apply(false)).tasks]).toEqual([22, 0])
  expect(first.notes).toContainEqual({ key: "template.further", values: { count: (await apply(true)).tasks } })
})

test.each([true, false])("a removal is undone after the person got a task (task undone: %s)", async (isUndone) => {
  const { id: personId } = await db().person.create({ data: { name: isUndone ? "孟秋" : "孟冬", keptFor: "" } })
  const { id } = await db().participation.create({ data: { eventId, personId, category: "OBSERVER" } })
  const turn = async (area: string, redo = false) => {
    const step = await db().step.findFirstOrThrow({ where: { eventId, area }, orderBy: { id: "desc" } })
    accepted(await undoOrRedo(organiser, { eventId, stepId: String(step.id), redo }))
  }
  accepted(await deleteParticipants(organiser, { eventId, ids: [id] }))
  accepted(await give(`person:${personId}`))
  if (isUndone) await turn("tasks")
  await turn("people")
  if (isUndone) await turn("tasks", true)
  expect(await db().participation.findMany({ where: { personId }, include: { ownedTasks: true } })).toMatchObject([
    { id, category: "OBSERVER", tasksOnly: false, ownedTasks: [{ title: "印材料" }] },
  ])
})

test("a line takes an account for its only namesake, and does not link them", async () => {
  const { id, name } = await makeUser("韩雪", "CLERK")
  const meant = async () =>
    foldNamesakes(await loadOwnerChoices(organiser, eventId)).filter((owner) => owner.name === name)
  const person = await db().person.create({ data: { name, keptFor: "" } })
  expect(await meant()).toMatchObject([{ id: `person:${person.id}`, outsideAccount: true }])
  accepted(await give(`person:${person.id}`))
  expect(await meant()).toHaveLength(1)
  expect(await db().user.findUnique({ where: { id } })).toMatchObject({ personId: null })
  await db().person.create({ data: { name, keptFor: "" } })
  expect(await meant()).toHaveLength(3)
})

test("a colleague with a hidden record gets tasks by account name, and the record stays hidden", async () => {
  const { id, name } = await makeUser("小秦", "CLERK")
  await db().person.create({ data: { name: "秦岚", phone: "13800000001", users: { connect: { id } } } })
  const choice = await offered(name)
  accepted(await give(choice))
  accepted(await give(choice))
  expect(await db().task.count({ where: { ownerId: await offered(name) } })).toBe(2)
  expect(await offered("秦岚")).toBe("")
})

test.each([
  ["白露", ""],
  ["谷雨", "13800000002"],
])("an import makes the owner %s an attendee", async (name, phone) => {
  const person = phone ? await db().person.create({ data: { name, phone, keptFor: "" } }) : null
  accepted(await give(person ? `person:${person.id}` : `new:${name}`))
  const id = await offered(name)
  const file = new TextEncoder().encode(`姓名,手机,类别\n${name},${phone},列席\n`)
  accepted(await importRosterFile(organiser, eventId, file, "名单.csv"))
  expect(await db().participation.findMany({ where: { eventId, person: { name } } })).toMatchObject([
    { id, tasksOnly: false },
  ])
})

const listOwners = (now: Date) =>
  inEventAs(
    THE_PROGRAM,
    eventId,
    () => true,
    async (tx, event) => accept(await listUnaddressedOwners({ tx, actor: THE_PROGRAM, event, now })),
  )

test("a new owner keeps their address, and one without any is shown as not told", async () => {
  const addressed = accepted(await give("new:Tom Reid", "tom@example.org"))
  const { id } = accepted(await give("new:Mary Dunne"))
  expect(await db().person.findFirst({ where: { name: "Tom Reid" } })).toMatchObject({ email: "tom@example.org" })
  const pending = await loadUnaddressedTaskIds(eventId)
  expect(pending).toContain(id)
  expect(pending).not.toContain(addressed.id)
  const later = at("2027-01-11", "15:00")
  await listOwners(later)
  expect(await loadUnaddressedTaskIds(eventId)).toEqual([])
  expect((await loadUntoldOwners(organiser, later, eventId)).map(({ name }) => name)).toContain("Mary Dunne")
})

test.each([
  { name: "Ada Finch", act: acceptOwnTasks, byOwner: true, listedFirst: true, records: ["receipt"] },
  { name: "Ben Hale", act: acceptTask, byOwner: true, listedFirst: true, records: ["receipt"] },
  { name: "Cy Moore", act: finishTask, byOwner: true, listedFirst: true, records: ["receipt"] },
  { name: "Di Shaw", act: acceptOwnTasks, byOwner: true, listedFirst: false, records: [] },
  { name: "Ed Wynn", act: acceptTask, byOwner: false, listedFirst: true, records: [null] },
])(
  "$name counts as told only by acting on the task in person",
  async ({ name, act, byOwner, listedFirst, records }) => {
    const later = at("2027-01-11", "16:00")
    const { id: taskId } = accepted(await give(`new:${name}`))
    const participationId = await offered(name)
    if (listedFirst) await listOwners(later)
    const actor = byOwner ? ({ kind: "delegate", eventId, participationId, name } as const) : organiser
    const input = { eventId, taskId, result: "已印" }
    accepted(await act(actor, input, later))
    await remindOfTasks(later)
    expect((await loadUntoldOwners(organiser, later, eventId)).some((line) => line.name === name)).toBe(!byOwner)
    expect((await db().handMessage.findMany({ where: { participationId } })).map(({ how }) => how)).toEqual(records)
  },
)
