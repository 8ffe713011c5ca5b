// @module-tag long
import { expect, onTestFinished, test, vi } from "vitest"
import { recordReturn } from "@/lib/core/leave/store/periods"
import { timeOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { printChange } from "@/lib/workflows/late-change/store/papers"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { proposeVersion } from "@/lib/workflows/review/store/submit"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { accepted } from "../publishing/flow"
import { addPerson, at } from "../publishing/session"
import { lateDesk, later } from "./desk"

freshDatabase({ forEachTest: true })

/** Staff with a task each, except 孙莉, and a way to move the debate and publish that. */
async function staffedDesk(eventType: "congress" | "ordinary") {
  const { session, asked, confirm } = await lateDesk()
  const { eventId, organiser, checker, debate, opening } = session
  await db().event.update({ where: { id: eventId }, data: { settings: { eventType } } })
  const work = [
    ["叶青", "2027-01-13", null, "OPEN"],
    ["江涛", "2027-01-13", null, "DONE"],
    ["白露", "2027-01-14", null, "OPEN"],
    ["潘婷", "2027-01-13", opening, "OPEN"],
    ["何平", "2027-01-13", debate, "OPEN"],
    ["罗敏", "2027-01-13", debate, "DONE"],
    ["林枫", "2027-01-13", null, "OPEN"],
    ["高远", "2027-01-13", null, "OPEN"],
  ] as const
  const ids: Record<string, string> = {}
  for (const [name, day, meetingId, status] of work) {
    ids[name] = await addPerson(eventId, name, null, false, "STAFF")
    const task = { eventId, kind: "OTHER", title: "检查茶水", meetingId, status, dueAt: at(day, "08:00") }
    await db().task.create({ data: { ...task, ownerId: ids[name] } })
  }
  await addPerson(eventId, "孙莉", null, false, "STAFF")
  await db().participation.update({ where: { id: ids.林枫 }, data: { tasksOnly: true } })
  const entered = { saidAt: later(1), saidById: organiser.id, saidByName: organiser.name }
  await db().presence.create({ data: { participationId: ids.高远, answer: "LEAVE", decision: "APPROVED", ...entered } })
  const propose = async (from: string) =>
    accepted(await confirm(asked({ what: "time", meetingId: debate, day: "2027-01-13", from })))
  const publish = async ({ versionId }: { versionId: string }) =>
    accepted(await confirmUrgent(checker, versionId, later(6)))
  const ofStaff = async () =>
    (await untoldFor(organiser, later(7), eventId)).matters.filter(({ round }) => round.startsWith("staff:"))
  return { session, propose, publish, ofStaff }
}

test("at a congress, a published move goes in one text to the staff who hear of it in no other way", async () => {
  const { propose, publish, ofStaff } = await staffedDesk("congress")
  const change = await propose("15:00")
  expect(await ofStaff()).toEqual([])
  await publish(change)
  const [matter] = await ofStaff()
  expect(matter.open.map(({ name }) => name).sort()).toEqual(
    ["叶青", "江涛", "白露", "潘婷", "罗敏", "孙莉", "周海燕"].sort(),
  )
  expect((await groupTextOf(matter, db()))?.text).toMatch(/代表团审议改为1月13日.*15:00.*第四会议室/)
})

test.each([
  ["congress", 1],
  ["ordinary", 0],
] as const)("somebody with an unrelated task on the day of a move: %s, %i mails", async (type, count) => {
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  onTestFinished(() => void vi.unstubAllEnvs())
  const { propose, publish } = await staffedDesk(type)
  await db().person.updateMany({ where: { name: "叶青" }, data: { email: "ye@example.org" } })
  await publish(await propose("15:00"))
  await rewordOutbox(later(9))
  const mails = await db().outboxMessage.findMany({ where: { payload: { path: ["to"], equals: "ye@example.org" } } })
  expect(mails).toHaveLength(count)
})

test("staff who have not been told of a move hear only the last one, and nothing once it is reversed", async () => {
  const { session, propose, publish, ofStaff } = await staffedDesk("congress")
  const { startsAt } = await db().meeting.findUniqueOrThrow({ where: { id: session.debate } })
  for (const from of ["15:00", "16:00"]) await publish(await propose(from))
  const [matter, ...others] = await ofStaff()
  expect(others).toEqual([])
  expect(matter.open[0].words.lines).toEqual([{ text: expect.stringMatching(/改为1月13日\D*16:00/) }])
  await publish(await propose(timeOf(startsAt, "Asia/Shanghai")))
  expect(await ofStaff()).toEqual([])
})

test("the sheet of a move names the outdated schedule", async () => {
  const { session, asked, confirm } = await lateDesk()
  const { eventId, organiser, checker, debate } = session
  await db().printRecord.create({
    data: { eventId, kind: "schedule", versionNumber: 1, userId: organiser.id, userName: organiser.name },
  })
  const { changeId, versionId } = accepted(
    await confirm(asked({ what: "time", meetingId: debate, day: "2027-01-13", from: "15:00" })),
  )
  accepted(await confirmUrgent(checker, versionId, later(6)))
  const { bytes } = accepted(await printChange(organiser, { eventId, changeId }, { now: later(8), locale: "zh-CN" }))
  expect((await textInFile(Buffer.from(bytes))).replace(/\s/g, "")).toContain("另须重印日程表")
})

test("a return from leave that has not begun goes out with its approval, is confirmed, and shows in the records", async () => {
  const { session, asked, confirm, idOf } = await lateDesk()
  const { eventId, organiser, checker } = session
  const leave = { what: "leave", who: idOf("赵四"), scope: "day:2027-01-13", reason: "住院", approvedBy: "李秋实" }
  accepted(await confirmUrgent(checker, accepted(await confirm(asked(leave))).versionId, later(6)))
  await db().handMessage.updateMany({ data: { toldAt: later(6), how: "direct" } })
  const { id } = await db().presence.findFirstOrThrow({
    where: { participationId: idOf("赵四"), decision: "APPROVED" },
  })
  accepted(await editPlan(recordReturn)(organiser, { eventId, id }, later(7)))
  const { versionId } = accepted(await proposeVersion(organiser, eventId, "", later(7)))
  accepted(await confirmUrgent(checker, versionId, later(8)))
  const lines = (await untoldFor(organiser, later(9), eventId)).matters.flatMap(({ open }) => open)
  expect(lines.find(({ name }) => name === "赵四")?.news?.lines.map(({ text }) => text)).toContain(
    "您已销假，请按日程出席",
  )
  expect((await changesOf(organiser, eventId))?.changes).toMatchObject([{ hasReturned: true }])
})

test("staff who return from leave hear once of the moves that they have missed", async () => {
  const { session, propose, publish, ofStaff } = await staffedDesk("congress")
  const { eventId, organiser } = session
  for (const from of ["15:00", "16:00"]) await publish(await propose(from))
  await db().handMessage.updateMany({ data: { toldAt: later(6), how: "direct" } })
  const { id } = await db().presence.findFirstOrThrow({ where: { participation: { person: { name: "高远" } } } })
  accepted(await editPlan(recordReturn)(organiser, { eventId, id }, later(6)))
  expect((await ofStaff()).flatMap(({ open }) => open)).toMatchObject([
    { name: "高远", words: { lines: [{ text: expect.stringMatching(/代表团审议改为1月13日\D*16:00/) }] } },
  ])
  expect(await db().heardFact.count({ where: { round: "" } })).toBe(0)
})
