// @module-tag long
import { expect, test } from "vitest"
import { loadReturnable } from "@/app/(office)/events/[eventId]/change/returnable"
import { eventFor } from "@/lib/core/events/queries/access"
import { db } from "@/lib/platform/db"
import { POST_ROLE } from "@/lib/session/shifts/schema"
import { loadUntoldOwners } from "@/lib/workflows/by-hand/queries/list"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { returnToWork } from "@/lib/workflows/late-change/store/resume-work"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { remindOfTasks } from "@/tests/support/reminders"
import { accepted } from "../publishing/flow"
import { addPerson, at } from "../publishing/session"
import { lateDesk, later } from "./desk"

freshDatabase({ forEachTest: true })

/** 叶青 falls ill with two tasks and a shift. The stand-in has finished one task when she returns. */
async function illClerk() {
  const { session, asked, confirm } = await lateDesk()
  const { eventId, organiser, checker } = session
  const ownerId = await addPerson(eventId, "叶青", null, false, "STAFF")
  for (const title of ["检查茶水", "检查话筒"])
    await db().task.create({ data: { eventId, kind: "OTHER", title, ownerId, dueAt: at("2027-01-13", "08:00") } })
  const hours = { startsAt: at("2027-01-13", "14:00"), endsAt: at("2027-01-13", "16:00") }
  await db().dutyShift.create({
    data: {
      eventId,
      role: POST_ROLE,
      plannedAs: "",
      post: "引导",
      ...hours,
      holders: { create: { participationId: ownerId } },
    },
  })
  const leave = { what: "leave", who: ownerId, scope: "event", reason: "发烧", approvedBy: "李秋实" }
  const { changeId, versionId } = accepted(await confirm(asked(leave)))
  if (versionId) accepted(await confirmUrgent(checker, versionId, later(6)))
  await db().task.updateMany({ where: { title: "检查话筒" }, data: { status: "DONE" } })
  const { id } = await db().presence.findFirstOrThrow({ where: { participationId: ownerId } })
  return {
    ...session,
    changeId,
    comeBack: async (resumesWork) =>
      accepted(await editPlan(returnToWork)(organiser, { eventId, id, resumesWork }, later(7))),
    work: async () => ({
      tasks: (await db().task.findMany({ where: { ownerId } })).map(({ title }) => title),
      shifts: await db().shiftHolder.count({ where: { participationId: ownerId } }),
    }),
  }
}

test("a return gives back the unfinished work and tells its owner, and an undo of the leave still works", async () => {
  const { eventId, organiser, changeId, comeBack, work } = await illClerk()
  expect(await work()).toEqual({ tasks: [], shifts: 0 })
  const { event } = await eventFor(organiser, eventId)
  expect(await loadReturnable(organiser, event)).toMatchObject([{ name: "叶青", hasHandedOver: true }])
  await comeBack(true)
  expect(await work()).toEqual({ tasks: ["检查茶水"], shifts: 1 })
  await remindOfTasks(later(12))
  expect((await loadUntoldOwners(organiser, later(12), eventId)).map(({ name }) => name)).toContain("叶青")
  accepted(await undoAndReview(organiser, { eventId, changeId }, later(13)))
  expect(await work()).toEqual({ tasks: ["检查茶水"], shifts: 1 })
})

test("a plain return leaves the work with the stand-in", async () => {
  const { comeBack, work } = await illClerk()
  await comeBack(false)
  expect(await work()).toEqual({ tasks: [], shifts: 0 })
})
