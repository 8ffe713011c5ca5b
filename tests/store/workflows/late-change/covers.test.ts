import { expect, test } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { withdrawLeave } from "@/lib/core/leave/store/request"
import { db } from "@/lib/platform/db"
import { asEdit } from "@/lib/platform/editing"
import { changesSince } from "@/lib/session/itineraries/queries/changes-since"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { POST_ROLE } from "@/lib/session/shifts/schema"
import { plannedWork } from "@/lib/session/tasks/queries/planned-work"
import { loadUntoldOwners } from "@/lib/workflows/by-hand/queries/list"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { previewReturn } from "@/lib/workflows/editing/store/preview-return"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { withReturnedSeats } from "@/lib/workflows/late-change/queries/result"
import { STAND_IN } from "@/lib/workflows/late-change/queries/stand-in"
import { returnsToPublish } from "@/lib/workflows/late-change/queries/to-review"
import { returnToWork } from "@/lib/workflows/late-change/store/record-return"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { reviewChange, undoAndReview } from "@/tests/support/late-change"
import { remindOfTasks } from "@/tests/support/reminders"
import { accepted } from "../publishing/flow"
import { at } from "../publishing/session"
import { lateDesk, later } from "./desk"

freshDatabase({ forEachTest: true })

const NOON = at("2027-01-13", "12:00")

/** 李龚 chairs the morning's opening and the afternoon's meeting, and has three tasks and a shift. */
async function addRoles({ eventId, people: { 李龚: ownerId } }) {
  const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { title: "代表团审议" } })
  await db().meetingScope.create({ data: { meetingId, role: "CHAIR", kind: "PERSON", participationId: ownerId } })
  for (const title of ["审核讲话", "审核名单", "审核议程"])
    await db().task.create({ data: { eventId, kind: "OTHER", title, ownerId, dueAt: at("2027-01-13", "18:00") } })
  const hours = { startsAt: at("2027-01-13", "19:00"), endsAt: at("2027-01-13", "20:00") }
  const holders = { create: { participationId: ownerId } }
  await db().dutyShift.create({ data: { eventId, role: POST_ROLE, plannedAs: "", post: "引导", ...hours, holders } })
}

async function illLeader() {
  const { session, idOf, asked, confirm, seats } = await lateDesk(addRoles)
  const { eventId, organiser, checker } = session
  const holderId = idOf("李龚")
  const seatsBefore = await seats()
  const fallIll = async (who, answers) => {
    const leave = { what: "leave", who, scope: "event", reason: "发烧", approvedBy: "李秋实" }
    const { changeId, versionId } = accepted(await confirm(asked(leave, { answers })))
    accepted(await confirmUrgent(checker, versionId, later(6)))
    return changeId
  }
  const leaveOf = (participationId) => db().presence.findFirstOrThrow({ where: { participationId, endedAt: null } })
  const nameOf = async (id) => (await db().person.findFirst({ where: { participations: { some: { id } } } }))?.name
  return {
    ...session,
    idOf,
    holderId,
    seats,
    seatsBefore,
    fallIll,
    leaveOf,
    changeId: await fallIll(holderId, { [STAND_IN]: idOf("张三") }),
    async comeBack(now, keptIds = [], who = holderId) {
      const input = { eventId, id: (await leaveOf(who)).id, keptIds }
      // As from a form, which would be held up by a question.
      accepted(await asEdit({ revision: null, own: [] }, () => editPlan(returnToWork)(organiser, input, now)))
    },
    /** Who has the two chairs, the three tasks and the shift. */
    async holders() {
      const chairs = await db().meetingScope.findMany({
        where: { role: "CHAIR", kind: "PERSON" },
        orderBy: { meeting: { startsAt: "asc" } },
      })
      const tasks = await db().task.findMany({ where: { title: { startsWith: "审核" } }, orderBy: { id: "asc" } })
      const ids = [...chairs, ...tasks, ...(await db().shiftHolder.findMany())]
      return Promise.all(ids.map(({ participationId, ownerId }) => nameOf(participationId ?? ownerId ?? "")))
    },
  }
}

test("one stand-in takes all roles; a return lists what has not begun, and gives back what the organiser does not leave", async () => {
  const { eventId, organiser, holderId, changeId, comeBack, holders, leaveOf } = await illLeader()
  expect(await holders()).toEqual(Array(6).fill("张三"))
  await db().task.updateMany({ where: { title: "审核议程" }, data: { status: "DONE" } })
  const { roles } = accepted(await previewReturn(organiser, { eventId, id: (await leaveOf(holderId)).id }, NOON))
  expect(roles.map(({ name, standIn }) => `${name["zh-CN"]} ${standIn}`)).toEqual(
    [/代表团审议.* 张三/, /审核讲话.* 张三/, /审核名单.* 张三/, /引导.* 张三/].map((role) =>
      expect.stringMatching(role),
    ),
  )
  await comeBack(NOON, [roles[2].id])
  const after = ["张三", "李龚", "李龚", "张三", "张三", "李龚"]
  expect(await holders()).toEqual(after)
  await remindOfTasks(at("2027-01-13", "12:10"))
  expect((await loadUntoldOwners(organiser, NOON, eventId)).map(({ name }) => name)).toContain("李龚")
  // The morning stays with who chaired it.
  await editPlan(undoChange)(organiser, { eventId, changeId }, NOON)
  expect(await holders()).toEqual(after)
})

test("a return before the opening restores the rostrum, is listed until it is published, and leaves no old line on a page", async () => {
  const { eventId, organiser, checker, holderId, idOf, comeBack, seats, seatsBefore } = await illLeader()
  expect(await seats()).not.toEqual(seatsBefore)
  const now = at("2027-01-13", "07:00")
  await comeBack(now)
  expect(await seats()).toEqual(seatsBefore)
  const { event } = await eventFor(organiser, eventId)
  const [item] = await returnsToPublish(event, { locale: "zh-CN" })
  const changeId = item.href.split("=")[1]
  const { versionId } = accepted(await reviewChange(organiser, { eventId, changeId }, now))
  accepted(await confirmUrgent(checker, versionId, now))
  expect(await returnsToPublish(event, { locale: "zh-CN" })).toEqual([])
  const { meetings } = (await latestPublished(db(), eventId)).snapshot
  expect(meetings.map(({ chair }) => chair.filter((id) => [holderId, idOf("张三")].includes(id)))).toEqual([
    [holderId],
    [holderId],
  ])
  const [change] = (await changesOf(organiser, eventId, changeId)).changes
  const [{ cards }] = (await withReturnedSeats(eventId, change)).seats
  expect(cards).toContainEqual(expect.objectContaining({ name: "李龚", from: null }))
  for (const name of ["李龚", "张三"]) {
    const reader = { kind: "delegate", eventId, participationId: idOf(name), name }
    expect(JSON.stringify(await changesSince(reader, await ownPart(reader), 0))).not.toMatch(/担任/)
  }
  expect(await db().cover.count()).toBe(0)
})

test("Today says that the owner of a task is away, where nobody has been named for it", async () => {
  const { session, idOf, asked, confirm, chairedBy } = await lateDesk()
  const { eventId, organiser } = session
  const { id } = await db().task.create({ data: { eventId, kind: "OTHER", title: "审核讲话", ownerId: idOf("李龚") } })
  const leave = { what: "leave", who: idOf("李龚"), scope: "event", reason: "发烧", approvedBy: "李秋实" }
  accepted(await confirm(asked(leave, { answers: { ...chairedBy("张三"), [`tasks:owner ${id}`]: "" } })))
  const { event, membership } = await eventFor(organiser, eventId)
  const events = new Map([[eventId, { ...event, membership }]])
  const rows = await plannedWork({
    actor: organiser,
    now: at("2027-01-13", "07:00"),
    zone: event.zone,
    locale: "en",
    events,
  })
  expect(rows[0]).toMatchObject({
    sentence: "1 task has an owner who is away",
    detail: expect.stringContaining("李龚"),
  })
})

test("a chair that a head has by their office cannot be left with the stand-in", async () => {
  const byOffice = async ({ people }) => {
    const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { title: "代表团审议" } })
    await db().participation.update({ where: { id: people.李龚 }, data: { duty: "团长" } })
    await db().meetingScope.create({ data: { meetingId, role: "CHAIR", kind: "DUTY", ref: "团长" } })
  }
  const { session, idOf, asked, confirm } = await lateDesk(byOffice)
  const { eventId, organiser } = session
  const leave = { what: "leave", who: idOf("李龚"), scope: "event", reason: "发烧", approvedBy: "李秋实" }
  accepted(await confirm(asked(leave, { answers: { [STAND_IN]: idOf("张三") } })))
  const { id } = await db().presence.findFirstOrThrow()
  const keptIds = (await db().cover.findMany()).map((cover) => cover.id)
  const chairs = () => db().meetingScope.count({ where: { role: "CHAIR", participationId: idOf("张三") } })
  expect([await chairs(), accepted(await previewReturn(organiser, { eventId, id }, NOON)).roles]).toEqual([2, []])
  accepted(await editPlan(returnToWork)(organiser, { eventId, id, keptIds }, NOON))
  expect(await chairs()).toBe(1)
})

test("an undo gives all roles back", async () => {
  const { eventId, organiser, changeId, holders } = await illLeader()
  accepted(await undoAndReview(organiser, { eventId, changeId }, later(13)))
  expect([await holders(), await db().cover.count()]).toEqual([Array(6).fill("李龚"), 0])
})

test("when a stand-in is absent too, each return puts the roles with the first of them who is there", async () => {
  const { idOf, fallIll, comeBack, holders } = await illLeader()
  await fallIll(idOf("张三"), { [STAND_IN]: idOf("周海燕") })
  expect(await holders()).toEqual(Array(6).fill("周海燕"))
  await comeBack(later(20))
  await comeBack(later(21), [], idOf("张三"))
  expect([await holders(), await db().cover.count()]).toEqual([Array(6).fill("李龚"), 0])
})

test("somebody who comes after all gets back what their substitute had, and has said yes", async () => {
  const prepare = async (session) => {
    await addRoles(session)
    await db().participation.update({ where: { id: session.people.李龚 }, data: { category: "OBSERVER" } })
  }
  const { session, idOf, asked, confirm } = await lateDesk(prepare)
  const { eventId, checker } = session
  const participationId = idOf("李龚")
  const happened = { what: "substitute", who: participationId, scope: "event", name: "赵新", post: "副主任" }
  const { versionId } = accepted(await confirm(asked({ ...happened, reason: "出差", approvedBy: "李秋实" })))
  accepted(await confirmUrgent(checker, versionId, later(6)))
  const own = async () => [
    await db().meetingScope.count({ where: { participationId, role: "CHAIR" } }),
    await db().task.count({ where: { ownerId: participationId } }),
  ]
  expect(await own()).toEqual([0, 0])
  const { id } = await db().presence.findFirstOrThrow({ where: { participationId } })
  accepted(await editPlan(withdrawLeave)({ kind: "delegate", eventId, participationId, name: "李龚" }, id, later(9)))
  expect(await own()).toEqual([2, 3])
  expect(await db().presence.findMany({ where: { participationId, endedAt: null } })).toMatchObject([
    { answer: "ATTEND" },
  ])
  expect(await returnsToPublish({ id: eventId }, { locale: "en" })).toMatchObject([{ id: participationId }])
})
