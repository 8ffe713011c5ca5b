// @module-tag long
import { beforeEach, describe, expect, it } from "vitest"
import { db } from "@/lib/platform/db"
import { checkRelease, submitRelease } from "@/lib/seating/store/release"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { changeToCheck } from "@/lib/workflows/late-change/queries/to-check"
import type { ChangeInput } from "@/lib/workflows/late-change/schema"
import { publishPageData } from "@/lib/workflows/publishing/queries/page-data"
import { returnVersion, withdrawVersion } from "@/lib/workflows/publishing/store/check"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { approveRelease } from "@/lib/workflows/publishing/store/release"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { makeUser } from "@/tests/support/users"
import { accepted, codeOf, NOW, published } from "../publishing/flow"
import { type LateDesk, lateDesk, later } from "./desk"

freshDatabase()

let late: LateDesk
let session: LateDesk["session"]
beforeEach(async () => {
  late = await lateDesk()
  session = late.session
})

const leave = (name: string, meetingId: string) =>
  late.asked({
    what: "leave",
    who: late.idOf(name),
    scope: `meeting:${meetingId}`,
    reason: "住院",
    approvedBy: "李秋实",
  })
const undo = async (changeId: string) =>
  accepted(await undoAndReview(session.organiser, { eventId: session.eventId, changeId }, later(7)))
const check = async ({ versionId }: { versionId: string | null }) =>
  accepted(await confirmUrgent(session.checker, versionId ?? "", later(8)))
const publishedMeetings = async () => (await latestPublished(db(), session.eventId))?.snapshot.meetings ?? []
const publishedAway = async () =>
  (await publishedMeetings()).flatMap(({ away = [] }) => away.map(({ participationId }) => participationId))

describe("a second change while the first waits to be checked", () => {
  it("is checked and published together with it", async () => {
    accepted(await late.confirm(leave("张三", session.opening)))
    const second = accepted(await late.confirm(leave("李龚", session.debate)))
    const shown = await changeToCheck(session.checker, session.eventId)
    await check(second)
    expect(await publishedAway()).toEqual([late.idOf("张三"), late.idOf("李龚")])
    expect(shown?.changes.map(({ record }) => record.subject.name)).toEqual(["张三", "李龚"])
    const found = await changesOf(session.organiser, session.eventId)
    expect(found?.changes.map(({ version }) => version?.number)).toEqual([2, 2])
    const { draftRevision } = await db().event.findUniqueOrThrow({ where: { id: session.eventId } })
    expect((await latestPublished(db(), session.eventId))?.draftRevision).toBe(draftRevision)
  })

  it("leaves the first waiting when it is taken back", async () => {
    accepted(await late.confirm(leave("张三", session.opening)))
    const second = accepted(await late.confirm(leave("李龚", session.debate)))
    await check(await undo(second.changeId))
    expect(await publishedAway()).toEqual([late.idOf("张三")])
  })

  it("cannot be checked by whoever entered the first", async () => {
    const other = await makeUser("second-organiser", "ORGANISER")
    await db().eventMember.create({ data: { eventId: session.eventId, userId: other.id } })
    accepted(await late.confirm(leave("张三", session.opening)))
    const { versionId } = accepted(await late.confirm(leave("李龚", session.debate), {}, other))
    expect(await changeToCheck(session.organiser, session.eventId)).toBeNull()
    expect((await waitingFor(session.organiser, NOW)).map(({ code }) => code)).not.toContain("change_to_check")
    expect((await publishPageData(session.organiser, session.eventId))?.mayCheck).toBe(false)
    expect((await publishPageData(session.checker, session.eventId))?.mayCheck).toBe(true)
    expect(codeOf(await confirmUrgent(session.organiser, versionId ?? "", later(6)))).toBe("own_proposal")
    expect(codeOf(await returnVersion(session.organiser, versionId ?? "", "有误", later(6)))).toBe("own_proposal")
  })
})

describe("a change that is in the draft and has not been sent", () => {
  const save = async (input: ChangeInput) => accepted(await late.confirm(input, { publish: false }))
  const chairOnLeave = () => ({ ...leave("李龚", session.opening), answers: late.chairedBy("王伟") })

  it("goes out whole with the next one, and the checker reads both", async () => {
    await db().meeting.update({ where: { id: session.opening }, data: { chairText: "李龚" } })
    await published(session)
    const { id: groupId } = await db().group.findFirstOrThrow({
      where: { eventId: session.eventId, shortName: "城关镇" },
    })
    const first = accepted(await late.confirm(chairOnLeave()))
    accepted(await withdrawVersion(session.organiser, first.versionId))
    await save(late.asked({ what: "delegation", who: late.idOf("赵四"), groupId }))
    const sent = accepted(await late.confirm(leave("张三", session.opening)))
    const shown = await changeToCheck(session.checker, session.eventId)
    await check(sent)
    const plan = (await latestPublished(db(), session.eventId))?.snapshot
    expect(plan?.meetings[0]).toMatchObject({ chairText: "王伟", chair: [late.idOf("王伟")] })
    expect(plan?.people.find(({ name }) => name === "赵四")?.groupId).toBe(groupId)
    expect(shown?.changes.map(({ record }) => record.subject.name)).toEqual(["李龚", "赵四", "张三"])
  })

  it("also when it was returned, and its author cannot check that version", async () => {
    const first = accepted(await late.confirm(leave("李龚", session.debate), {}, session.second))
    accepted(await returnVersion(session.checker, first.versionId ?? "", "请核实", later(6)))
    const sent = accepted(await late.confirm(leave("张三", session.opening)))
    expect(await changeToCheck(session.second, session.eventId)).toBeNull()
    await check(sent)
    expect(await publishedAway()).toEqual([late.idOf("张三"), late.idOf("李龚")])
  })

  it("holds the next one up while its own problem is open", async () => {
    const open = late.asked({ what: "time", meetingId: session.debate, day: "2027-01-13", from: "09:00" })
    const { refusal, changeId } = await late.confirm(open)
    expect(refusal.code).toBe("not_ready")
    expect(codeOf(await late.confirm(leave("张三", session.opening)))).toBe("not_ready")
    await undo(changeId)
    expect(codeOf(await late.confirm(leave("张三", session.opening)))).toBe("accepted")
  })

  it("is not sent by the undo of another that was only saved", async () => {
    await save(leave("张三", session.opening))
    expect((await undo((await save(leave("李龚", session.debate))).changeId)).versionId).toBeNull()
  })

  it("is not published in part by approving the seats of a meeting", async () => {
    const first = accepted(await late.confirm(chairOnLeave()))
    accepted(await withdrawVersion(session.organiser, first.versionId))
    const { eventId, planId } = session
    const { revision } = await db().seatingPlan.findUniqueOrThrow({ where: { id: planId } })
    accepted(await submitRelease(session.organiser, { eventId, planId, revision, note: "" }, later(6)))
    const { id: releaseId } = await db().seatingRelease.findFirstOrThrow({ where: { planId } })
    accepted(await checkRelease(session.checker, { releaseId, anyway: false, read: 0 }, later(6)))
    const approve = () => approveRelease(session.second, { releaseId, anyway: false }, later(9))
    expect(codeOf(await approve())).toBe("changes_unpublished")
    await published(session)
    expect(codeOf(await approve())).toBe("accepted")
  })
})

it("the review names those whom this change tells, and those of the changes that go along", async () => {
  const told = async () => (await late.desk(leave("李龚", session.debate))).lines.told.names
  expect(await told()).toEqual(["李龚"])
  accepted(await late.confirm(leave("张三", session.opening)))
  expect(await told()).toEqual(["周海燕", "张三", "李龚"])
})

it("another chair in the draft stays there when somebody else has leave from the meeting", async () => {
  const where = { meetingId: session.debate, role: "CHAIR", kind: "PERSON" } as const
  await db().meetingScope.create({ data: { ...where, participationId: late.idOf("王伟") } })
  await db().meeting.update({ where: { id: session.debate }, data: { chairText: "王伟" } })
  await check(accepted(await late.confirm(leave("李龚", session.debate))))
  expect((await publishedMeetings())[1]).toMatchObject({ chair: [], chairText: "" })
})

it("the checker sees that a published change is being taken back", async () => {
  const made = accepted(await late.confirm(leave("张三", session.opening)))
  await check(made)
  await undo(made.changeId)
  expect(await changeToCheck(session.checker, session.eventId)).toMatchObject({ changes: [{ undone: true }] })
})

it("a change that went out with the whole draft is corrected when it is taken back", async () => {
  const { changeId } = accepted(await late.confirm(leave("张三", session.opening), { publish: false }))
  await published(session)
  await check(await undo(changeId))
  expect(await publishedAway()).toEqual([])
})

it("leave from a meeting does not publish its new time or note, which are still a draft", async () => {
  const before = (await publishedMeetings()).find(({ id }) => id === session.debate)
  const endsAt = new Date(Date.parse(before?.endsAt ?? "") - 600_000)
  await db().meeting.update({ where: { id: session.debate }, data: { note: "未定", endsAt } })
  const { affected } = await check(accepted(await late.confirm(leave("李龚", session.debate))))
  const after = (await publishedMeetings()).find(({ id }) => id === session.debate)
  expect(after).toMatchObject({ note: "", endsAt: before?.endsAt, away: [{ participationId: late.idOf("李龚") }] })
  expect(affected, "the confirmation to the absent person").toBe(1)
})

it("somebody who had no rank has none again when their new rank is taken back", async () => {
  const id = late.idOf("张三")
  await db().participation.update({ where: { id }, data: { rank: null } })
  const { changeId } = accepted(await late.confirm(late.asked({ what: "rank", who: id, rank: 1 }), { publish: false }))
  await undo(changeId)
  expect((await db().participation.findUniqueOrThrow({ where: { id } })).rank).toBeNull()
})
