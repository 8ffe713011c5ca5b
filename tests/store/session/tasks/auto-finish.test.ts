import { expect, test } from "vitest"
import { finishMaterialTasks } from "@/lib/day/materials/store/key-task"
import { db } from "@/lib/platform/db"
import { finishNoticeTasks } from "@/lib/session/tasks/store/auto-finish"
import { acceptTask, reopenTask } from "@/lib/session/tasks/store/work"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { accepted, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

/** The statuses of the tasks for papers, cards and notice, after the jobs have run. */
async function statuses(eventId: string, now = NOW): Promise<string> {
  await finishNoticeTasks(now)
  await finishMaterialTasks(now)
  return (await db().task.findMany({ where: { eventId }, orderBy: { kind: "asc" } }))
    .map(({ status }) => status)
    .join(" ")
}
const taskIn = async (eventId: string, kind: string) => ({
  eventId,
  taskId: (await db().task.findFirstOrThrow({ where: { eventId, kind } })).id,
})

test("the notice task ends with the last attendee, and reopening the meeting restores only the others", async () => {
  const session = await smallSession("notice")
  const { eventId, organiser, people, opening: meetingId } = session
  await published(session)
  accepted(await acceptTask(organiser, await taskIn(eventId, "NAME_CARDS"), NOW))
  await db().noticeRecipient.updateMany({ where: { participationId: { not: people.赵四 } }, data: { mailedAt: NOW } })
  expect(await statuses(eventId)).toBe("OPEN ACCEPTED OPEN")
  await db().noticeRecipient.updateMany({ where: { participationId: people.赵四 }, data: { readAt: NOW } })
  expect(await statuses(eventId)).toBe("OPEN ACCEPTED DONE")
  const end = at("2027-01-13", "10:40")
  accepted(await changeMeetingState(organiser, { eventId, meetingId, to: "closed" }, end))
  expect(await statuses(eventId, end)).toBe("DONE DONE DONE")
  accepted(await changeMeetingState(organiser, { eventId, meetingId, to: "reopened", reason: "误操作" }, end))
  expect(await statuses(eventId, end)).toBe("OPEN ACCEPTED DONE")
})

test("the papers task ends when everybody has them, and not again once it is reopened", async () => {
  const { eventId, organiser, people, opening: meetingId } = await smallSession("papers")
  const paper = { number: 1, title: "报告", secrecy: "open", form: "printed", audience: ["DEPUTY"], state: "printed" }
  await db().material.create({ data: { eventId, meetingId, ...paper, versions: { create: { number: 1 } } } })
  expect(await statuses(eventId)).toBe("OPEN OPEN OPEN")
  await db().material.updateMany({ data: { state: "handedOut" } })
  expect(await statuses(eventId)).toBe("OPEN OPEN OPEN")
  await db().materialVersion.updateMany({ data: { holderIds: Object.values(people) } })
  expect(await statuses(eventId)).toBe("DONE OPEN OPEN")
  accepted(await reopenTask(organiser, await taskIn(eventId, "MATERIALS")))
  expect(await statuses(eventId)).toBe("OPEN OPEN OPEN")
})

test("a card task of the whole event ends only when no meeting remains", async () => {
  const session = await smallSession("cards")
  const { eventId, organiser, opening: meetingId } = session
  await published(session)
  const { id } = await db().task.create({
    data: { eventId, kind: "OTHER", title: "调整桌牌", area: "cards", oneOff: true },
  })
  const statusAfter = async (to: "closed" | "reopened"): Promise<string> => {
    accepted(
      await changeMeetingState(organiser, { eventId, meetingId, to, reason: "误操作" }, at("2027-01-13", "10:40")),
    )
    return (await db().task.findUniqueOrThrow({ where: { id } })).status
  }
  expect(await statusAfter("closed")).toBe("OPEN")
  await statusAfter("reopened")
  await db().meeting.updateMany({ where: { eventId, id: { not: meetingId } }, data: { cancelledAt: NOW } })
  expect(await statusAfter("closed")).toBe("DONE")
  expect(await statusAfter("reopened")).toBe("OPEN")
})
