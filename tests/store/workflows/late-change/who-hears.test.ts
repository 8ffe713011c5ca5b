// @module-tag long
import { afterEach, expect, test, vi } from "vitest"
import { recordReturn } from "@/lib/core/leave/store/periods"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { loadUntoldOwners } from "@/lib/workflows/by-hand/queries/list"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { makeChange, undoAndReview } from "@/tests/support/late-change"
import { notifiedChanges } from "@/tests/support/schedules"
import { tellEverybody, waitingLines } from "@/tests/support/untold"
import { accepted, NOW, published } from "../publishing/flow"
import { at } from "../publishing/session"
import { atForm } from "./busy-session"
import { type LateDesk, lateDesk, later, saidBy } from "./desk"

freshDatabase()
afterEach(() => void vi.restoreAllMocks())

async function publishChange({ session, asked }: LateDesk, happened: object, now: Date): Promise<string> {
  const { organiser, checker } = session
  const input = asked(happened)
  const { versionId } = accepted(await makeChange(organiser, input, now))
  accepted(await confirmUrgent(checker, versionId, now))
  return versionId
}

test("publishing a move lists the owner of a task at once", async () => {
  const late = await lateDesk()
  const { eventId, organiser, opening: meetingId } = late.session
  const { id: personId } = await db().person.create({ data: { name: "苏波" } })
  const { id: ownerId } = await db().participation.create({ data: { eventId, personId, category: "STAFF" } })
  const task = { eventId, meetingId, ownerId, title: "试音", assignedAt: NOW, dueAt: at("2027-01-12", "17:30") }
  await db().task.create({ data: { ...task, kind: "OTHER", status: "ACCEPTED" } })
  const listed = async () => (await loadUntoldOwners(organiser, later(6), eventId)).map(({ name }) => name)
  expect(await listed()).not.toContain("苏波")
  await publishChange(late, { what: "time", meetingId, day: "2027-01-13", from: "09:00" }, later(5))
  expect(await listed()).toContain("苏波")
})

test("a guest whom no meeting includes is seated at the plenary, unless it is unticked", async () => {
  const { session, asked, desk, confirm, seats } = await lateDesk()
  const { eventId, organiser, opening } = session
  const before = await seats()
  const joins = { what: "joins", name: "欧阳峻", category: "INVITED" }
  const unticked = (await desk(asked(joins, { answers: { [`meetings:attends ${opening}`]: "" } }))).lines
  expect(saidBy(unticked, "late-change.problems").join()).toContain("未列入任何会议")
  expect((await desk(asked(joins))).lines.meetings.map(({ meetingId }) => meetingId)).toEqual([opening])
  const { changeId } = accepted(await confirm(asked(joins)))
  expect(await seats()).toEqual({ ...before, 欧阳峻: expect.any(String) })
  accepted(await undoAndReview(organiser, { eventId, changeId }, later(6)))
  expect(await seats()).toEqual(before)
})

test("a change to another meeting publishes a return, with its seat and confirmation", async () => {
  const late = await lateDesk()
  const { eventId, organiser, debate } = late.session
  const participationId = late.idOf("王伟")
  const [left, back] = ["06:00", "07:00"].map((time) => at("2027-01-13", time))
  const now = vi.spyOn(clock, "now").mockReturnValue(left)
  await publishChange(
    late,
    { what: "leave", who: participationId, scope: "event", reason: "就医", approvedBy: "主任" },
    left,
  )
  now.mockReturnValue(back)
  const { id } = await db().presence.findFirstOrThrow({ where: { participationId, answer: "LEAVE" } })
  await (await atForm(() => editPlan(recordReturn)(organiser, { eventId, id }, back))).agree()
  const versionId = await publishChange(
    late,
    { what: "time", meetingId: debate, day: "2027-01-13", from: "15:00" },
    back,
  )
  expect((await latestPublished(db(), eventId)).snapshot.meetings.flatMap(({ away = [] }) => away)).toEqual([])
  const changes = (await notifiedChanges({ id: versionId })).get(participationId)
  expect(JSON.stringify(changes)).toMatch(/seat_given.*您已销假/)
})

test("somebody who loses or gains the right to vote hears of it when that is published, and nobody else does", async () => {
  const { session, idOf } = await lateDesk(async ({ opening, people }) => {
    await db().participation.update({ where: { id: people.赵四 }, data: { groupId: null } })
    // She attends in either category, so that nothing else changes for her.
    await db().meetingScope.create({
      data: { meetingId: opening, role: "ATTEND", kind: "PERSON", participationId: people.赵四 },
    })
  })
  const { eventId, organiser } = session
  const toRing = async () =>
    (await waitingLines(later(9))).map(({ name, words }) => [name, ...words.lines.map(({ text }) => text)])
  const become = async (category: string): Promise<string> => {
    const patch = { category }
    const { asked, agree } = await atForm(() =>
      editPlan(updateParticipant)(organiser, { eventId, id: idOf("赵四"), patch }),
    )
    await agree()
    return asked
  }
  await tellEverybody(later(1))
  expect(await become("OBSERVER")).not.toContain("不发送通知")
  expect(await toRing()).toEqual([])
  await published(session, later(2))
  expect(await toRing()).toEqual([["赵四", "您的参会身份已调整，在本次会议上不再有表决权。"]])
  await become("DEPUTY")
  await published(session, later(3))
  expect(await toRing()).toEqual([])
  await become("OBSERVER")
  await published(session, later(4))
  await tellEverybody(later(5))
  await become("DEPUTY")
  await published(session, later(6))
  expect(await toRing()).toEqual([["赵四", "您的参会身份已调整，在本次会议上有表决权。"]])
})
