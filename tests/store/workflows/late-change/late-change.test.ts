// @module-tag long
import { beforeEach, describe, expect, it } from "vitest"
import { receiptsFor } from "@/lib/core/notices/queries/receipts"
import { db } from "@/lib/platform/db"
import { applyMoves } from "@/lib/seating/store/move"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { changeToCheck } from "@/lib/workflows/late-change/queries/to-check"
import { checkVersion } from "@/lib/workflows/publishing/store/check"
import { checkAfterwards } from "@/lib/workflows/publishing/store/check-after"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { listChanges } from "@/lib/workflows/review/queries/changes"
import { previewInput } from "@/lib/workflows/review/schema"
import { previewReview } from "@/lib/workflows/review/store/preview"
import { proposeVersion } from "@/lib/workflows/review/store/submit"
import { freshDatabase } from "@/tests/support/database"
import { filesAgree } from "@/tests/support/file-agrees"
import { formFor, undoAndReview } from "@/tests/support/late-change"
import { accepted, codeOf, NOW } from "../publishing/flow"
import { type LateDesk, lateDesk, later, saidBy } from "./desk"

freshDatabase()
filesAgree()

let late: LateDesk
let session: LateDesk["session"]
beforeEach(async () => {
  late = await lateDesk()
  session = late.session
})

const idOf = (name: string): string => late.idOf(name)
const { asked, desk, confirm, seats } = {
  asked: (...input: Parameters<LateDesk["asked"]>) => late.asked(...input),
  desk: (...input: Parameters<LateDesk["desk"]>) => late.desk(...input),
  confirm: (...input: Parameters<LateDesk["confirm"]>) => late.confirm(...input),
  seats: () => late.seats(),
}
const leave = (name: string, scope = "event") => ({
  what: "leave",
  who: idOf(name),
  scope,
  reason: "住院",
  approvedBy: "李秋实",
})
const chairs = async () =>
  (await db().meetingScope.findMany({ where: { meetingId: session.opening, role: "CHAIR" } })).map(
    ({ participationId }) => participationId,
  )

describe("somebody is away for the whole event", () => {
  it("is worked out without writing anything, in every area", async () => {
    const before = await seats()
    const { lines, subject } = await desk(asked(leave("李龚")))
    expect(subject.name).toBe("李龚")
    expect(lines.meetings.map(({ title }) => title)).toEqual(["第一次全体会议", "代表团审议"])
    expect(lines.seats).toMatchObject([
      { title: "第一次全体会议", cards: expect.arrayContaining([expect.objectContaining({ name: "李龚", to: null })]) },
    ])
    expect(saidBy(lines, "meetings.roles")).toEqual(["第一次全体会议主持人：原为李龚，请指定接替人员"])
    expect(saidBy(lines, "attendance.quorum")).toEqual(["第一次全体会议：预计出席 4 人减为 3 人，法定人数 3 人，符合"])
    expect(await seats()).toEqual(before)
    const suspended = { participationId: idOf("赵四"), cause: "suspended", at: new Date(0), basis: "" }
    await db().mandateChange.create({ data: suspended })
    expect(saidBy((await desk(asked(leave("李龚")))).lines, "attendance.quorum")).toEqual([
      "第一次全体会议：预计出席 3 人减为 2 人，法定人数 3 人，不足",
    ])
  })

  it("counts as soon as it is saved, and moves nobody before the review", async () => {
    const before = { seats: await seats(), chairs: await chairs() }
    const { changeId } = accepted(await confirm(asked(leave("李龚")), { publish: false }))
    expect(await db().presence.count({ where: { participationId: idOf("李龚"), decision: "APPROVED" } })).toBe(1)
    expect({ seats: await seats(), chairs: await chairs() }).toEqual(before)
    const { event } = await changesOf(session.organiser, session.eventId)
    expect(await listChanges(event, later(6), "zh-CN")).toMatchObject([{ changeIds: [changeId], isAnswer: true }])
  })

  it("is submitted with its seats, chair, task for the cards, leave and record", async () => {
    const input = asked(leave("李龚"), { answers: late.chairedBy("张三") })
    const { changeId, versionId } = accepted(await confirm(input))
    expect(Object.keys(await seats())).not.toContain("李龚")
    expect(await chairs()).toEqual([idOf("张三")])
    const task = await db().task.findFirst({ where: { title: { startsWith: "调整桌牌" } } })
    expect(task).toMatchObject({ ownerId: idOf("周海燕"), dueAt: new Date("2027-01-12T23:30:00.000Z") })
    const [row] =
      (await receiptsFor(session.organiser, session.eventId, null))?.filter(({ name }) => name === "李龚") ?? []
    expect(row).toMatchObject({ standing: "onLeave", decidedByName: "李秋实" })
    const found = await changesOf(session.organiser, session.eventId, changeId)
    expect(found?.changes).toMatchObject([
      { record: { subject: { name: "李龚" } }, version: { id: versionId, status: "PROPOSED" } },
    ])
  })

  it("is published by whoever checks it, with one press, and tells only those it touches", async () => {
    const { versionId } = accepted(await confirm(asked(leave("李龚"), { answers: late.chairedBy("张三") })))
    expect(await waitingFor(session.checker, NOW)).toMatchObject([{ code: "change_to_check" }])
    expect(await changeToCheck(session.organiser, session.eventId), "not one's own").toBeNull()
    expect(await changeToCheck(session.checker, session.eventId)).toMatchObject({ number: 2, told: 3 })
    const isUrgentAt = async (now: string) =>
      (await changeToCheck(session.checker, session.eventId, new Date(now)))?.isUrgent
    expect([await isUrgentAt("2026-12-24T00:00:00Z"), await isUrgentAt("2027-01-12T23:00:00Z")]).toEqual([false, true])
    expect(codeOf(await confirmUrgent(session.organiser, versionId ?? "", later(6)))).toBe("own_proposal")
    const done = accepted(await confirmUrgent(session.checker, versionId ?? "", later(6)))
    expect(done).toMatchObject({ number: 2, affected: 3 })
    const told = await db().noticeRecipient.findMany({ where: { notice: { version: { number: 2 } } } })
    expect(told.map(({ participationId }) => participationId).sort()).toEqual(["李龚", "张三"].map(idOf).sort())
    const plan = await latestPublished(db(), session.eventId)
    const opening = plan?.snapshot.meetings.find(({ id }) => id === session.opening)
    expect(opening?.away).toEqual([{ participationId: idOf("李龚"), standing: "onLeave", substituteId: null }])
  })

  it("publishes nothing else the office is still working on", async () => {
    await db().meeting.update({ where: { id: session.debate }, data: { note: "未定" } })
    await db().event.update({ where: { id: session.eventId }, data: { draftRevision: { increment: 1 } } })
    const { versionId } = accepted(await confirm(asked(leave("张三"))))
    accepted(await confirmUrgent(session.checker, versionId ?? "", later(6)))
    const plan = await latestPublished(db(), session.eventId)
    expect(plan?.snapshot.meetings.find(({ id }) => id === session.debate)?.note).toBe("")
    const { draftRevision } = await db().event.findUniqueOrThrow({ where: { id: session.eventId } })
    expect(plan?.draftRevision, "changes are still to be published").toBeLessThan(draftRevision)
  })

  it("can be taken back, unless somebody has been seated elsewhere since", async () => {
    const before = { seats: await seats(), chairs: await chairs() }
    const input = asked(leave("李龚"), { answers: late.chairedBy("张三") })
    const { changeId } = accepted(await confirm(input))
    accepted(await undoAndReview(session.organiser, { eventId: session.eventId, changeId }, later(7)))
    expect({ seats: await seats(), chairs: await chairs() }).toEqual(before)
    expect(await db().presence.count({ where: { participationId: idOf("李龚"), endedAt: null } })).toBe(0)
    expect(await db().planVersion.count({ where: { eventId: session.eventId, status: "PROPOSED" } })).toBe(0)
    expect(codeOf(await undoAndReview(session.organiser, { eventId: session.eventId, changeId }, later(8)))).toBe(
      "undone_already",
    )
    const again = accepted(await confirm(input))
    const stage = { seatId: before.seats.张三, participationId: idOf("王伟") }
    await db().seatAssignment.updateMany({ where: { participationId: idOf("王伟") }, data: stage })
    const outcome = await undoAndReview(
      session.organiser,
      { eventId: session.eventId, changeId: again.changeId },
      later(9),
    )
    expect(codeOf(outcome)).toBe("seat_taken")
    expect(await db().presence.count({ where: { participationId: idOf("李龚"), endedAt: null } })).toBe(1)
  })
})

it("an afternoon touches the meetings of that afternoon alone", async () => {
  const { lines } = await desk(asked(leave("李龚", "afternoon:2027-01-13")))
  expect(lines.meetings.map(({ title }) => title)).toEqual(["代表团审议"])
  expect(lines.seats).toEqual([])
})

it("a substitute takes the seat, can be moved by hand, and comes to nothing else", async () => {
  await db().participation.update({ where: { id: idOf("王伟") }, data: { category: "OBSERVER" } })
  await db().meetingScope.create({
    data: { meetingId: session.opening, role: "ATTEND", kind: "CATEGORY", ref: "OBSERVER" },
  })
  const before = await seats()
  const more = { what: "substitute", name: "周正", post: "副镇长", phone: "" }
  const input = asked({ ...leave("王伟", `meeting:${session.opening}`), ...more })
  accepted(await confirm(input))
  expect(await seats()).toMatchObject({ 周正: before.王伟 })
  expect(await seats()).not.toHaveProperty("王伟")
  const { eventId, planId, organiser } = session
  const { id } = await db().participation.findFirstOrThrow({ where: { standsForId: idOf("王伟") } })
  const moves = [{ participationId: id, from: before.王伟, to: "0/1/5", reason: null }]
  expect(codeOf(await applyMoves(organiser, { eventId, planId, moves }))).toBe("accepted")
  const deputy = asked({ ...leave("李龚"), ...more })
  expect(codeOf(await confirm(deputy))).toBe("deputies_attend_in_person")
})

it("somebody who joins gets a seat in every meeting that is for them, and leaves the list when it is taken back", async () => {
  const [group] = await db().group.findMany({ where: { eventId: session.eventId }, orderBy: { position: "asc" } })
  const input = asked({ what: "joins", name: "孙立", category: "DEPUTY", groupId: group?.id, post: "", phone: "" })
  const { changeId } = accepted(await confirm(input))
  expect(await seats()).toHaveProperty("孙立")
  accepted(await undoAndReview(session.organiser, { eventId: session.eventId, changeId }, later(7)))
  expect(await seats()).not.toHaveProperty("孙立")
  expect(await db().participation.count({ where: { eventId: session.eventId, person: { name: "孙立" } } })).toBe(0)
})

describe("refuses", () => {
  it("a review whose seats have changed since, and arranges nothing", async () => {
    const { eventId, organiser } = session
    accepted(await confirm(asked(leave("李龚")), { publish: false }))
    const choices = previewInput.parse({ eventId })
    const { shown } = accepted(await previewReview(organiser, choices, later(5), "zh-CN"))
    await db().seatAssignment.deleteMany({ where: { participationId: idOf("李龚") } })
    const outcome = await proposeVersion(organiser, eventId, "", later(5), undefined, { ...choices, shown })
    expect(codeOf(outcome)).toBe("draft_changed")
    expect((await changesOf(organiser, eventId)).changes).toMatchObject([{ record: { toArrange: {} }, version: null }])
  })

  it("leave nobody else approved, unless the event allows it", { tags: "ci" }, async () => {
    const input = asked({ ...leave("李龚"), approvedBy: "" })
    expect(codeOf(await confirm(input))).toBe("needs_approver")
  })

  it("those who do not run the event", { tags: "ci" }, async () => {
    const input = asked(leave("李龚"))
    for (const actor of [session.checker, session.clerk, session.outsider])
      expect(await formFor(actor, input, NOW), actor.name).toBeNull()
    expect(codeOf(await confirm(input, {}, session.clerk))).toBe("not_allowed")
    expect(codeOf(await confirm(input, {}, session.outsider))).toBe("no_such_event")
  })

  it("to publish by checking what is not urgent", { tags: "ci" }, async () => {
    const { versionId } = accepted(await confirm(asked(leave("李龚"))))
    await db().planVersion.updateMany({ where: { id: versionId ?? "" }, data: { urgent: false } })
    expect(codeOf(await confirmUrgent(session.checker, versionId ?? "", later(6)))).toBe("not_urgent")
    expect(codeOf(await checkVersion(session.checker, versionId ?? "", later(6)))).toBe("accepted")
  })
})

describe("published first, checked afterwards", () => {
  const allowed = () =>
    db().event.update({ where: { id: session.eventId }, data: { settings: { checkAfterwards: true } } })
  const ahead = () => confirm(asked(leave("张三")), { ahead: "会前一小时" })

  it("only where the office allows it", { tags: "ci" }, async () => {
    expect(codeOf(await ahead())).toBe("check_comes_first")
    expect(await latestPublished(db(), session.eventId)).toMatchObject({ number: 1 })
  })

  it("tells people at once, and waits for somebody else to check it", async () => {
    await allowed()
    const { versionId = "" } = accepted(await ahead())
    expect(await latestPublished(db(), session.eventId)).toMatchObject({ number: 2 })
    expect(await waitingFor(session.checker, NOW)).toMatchObject([{ code: "change_to_check" }])
    expect(await changeToCheck(session.checker, session.eventId)).toMatchObject({ number: 2, ahead: "会前一小时" })
    const check = { versionId: versionId ?? "", wrong: "" }
    expect(codeOf(await checkAfterwards(session.organiser, check, later(7)))).toBe("own_proposal")
    accepted(await checkAfterwards(session.checker, check, later(7)))
    expect(codeOf(await checkAfterwards(session.checker, check, later(8)))).toBe("already_checked")
    expect(await changeToCheck(session.checker, session.eventId)).toBeNull()
  })

  it("says to those who run the event what is wrong, until it is corrected", async () => {
    await allowed()
    const { changeId, versionId } = accepted(await ahead())
    accepted(await checkAfterwards(session.checker, { versionId: versionId ?? "", wrong: "人员有误" }, later(7)))
    const waits = async () => (await waitingFor(session.organiser, NOW)).map(({ code }) => code)
    expect(await waits()).toContain("change_to_correct")
    const undone = accepted(await undoAndReview(session.organiser, { eventId: session.eventId, changeId }, later(8)))
    accepted(await confirmUrgent(session.checker, undone.versionId ?? "", later(9)))
    expect(await waits()).not.toContain("change_to_correct")
  })
})
