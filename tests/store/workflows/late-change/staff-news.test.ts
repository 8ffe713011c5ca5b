import { expect, test } from "vitest"
import { recordReturn } from "@/lib/core/leave/store/periods"
import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { printChange } from "@/lib/workflows/late-change/store/papers"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { proposeVersion } from "@/lib/workflows/review/store/submit"
import { freshDatabase } from "@/tests/support/database"
import { textInFile } from "@/tests/support/readers/file-text"
import { accepted } from "../publishing/flow"
import { addPerson, at } from "../publishing/session"
import { lateDesk, later } from "./desk"

freshDatabase({ forEachTest: true })

test("a published move goes to those with work on its day in one text, and its sheet names the outdated schedule", async () => {
  const { session, asked, confirm } = await lateDesk()
  const { eventId, organiser, checker, debate, opening } = session
  const work = [
    ["叶青", "2027-01-13", null],
    ["江涛", "2027-01-13", null],
    ["白露", "2027-01-14", null],
    ["潘婷", "2027-01-13", opening],
  ] as const
  for (const [name, day, meetingId] of work) {
    const ownerId = await addPerson(eventId, name, null, false, "STAFF")
    await db().task.create({
      data: { eventId, kind: "OTHER", title: "检查茶水", ownerId, meetingId, dueAt: at(day, "08:00") },
    })
  }
  await db().printRecord.create({
    data: { eventId, kind: "schedule", versionNumber: 1, userId: organiser.id, userName: organiser.name },
  })
  const ofStaff = async () =>
    (await untoldFor(organiser, later(7), eventId)).matters.filter(({ round }) => round.startsWith("staff:"))
  const { changeId, versionId } = accepted(
    await confirm(asked({ what: "time", meetingId: debate, day: "2027-01-13", from: "15:00" })),
  )
  expect(await ofStaff()).toEqual([])
  accepted(await confirmUrgent(checker, versionId, later(6)))
  const [matter] = await ofStaff()
  expect(matter.open.map(({ name }) => name).sort()).toEqual(["叶青", "江涛"])
  expect((await groupTextOf(matter, db()))?.text).toMatch(/代表团审议改为1月13日.*15:00.*第四会议室/)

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
