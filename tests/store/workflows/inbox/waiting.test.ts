// @module-tag long
import { beforeEach, expect, it } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { checkerChoices } from "@/lib/core/events/queries/checkers"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { receiptsFor } from "@/lib/core/notices/queries/receipts"
import { enterAnswer } from "@/lib/core/notices/store/answer"
import { answerFields } from "@/lib/core/presence/schema"
import { absencesFor } from "@/lib/day/absence-rules/queries/page-data"
import { DECISION_OUTCOMES } from "@/lib/day/absence-rules/schema/inputs"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { submitRelease } from "@/lib/seating/store/release"
import { draftLetter } from "@/lib/session/letters/store/letters"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { settleWaiting } from "@/lib/workflows/inbox/store"
import { checkVersion, returnVersion } from "@/lib/workflows/publishing/store/check"
import { publishVersion } from "@/lib/workflows/publishing/store/publish"
import { eventCounts } from "@/lib/workflows/readiness/queries/nav-marks"
import { proposeVersion } from "@/lib/workflows/review/store/submit"
import { freshDatabase } from "@/tests/support/database"
import { accepted, codeOf, NOW, published } from "../publishing/flow"
import { type SmallSession, smallSession } from "../publishing/session"

freshDatabase()

let session: SmallSession
let count = 0
beforeEach(async () => {
  session = await smallSession(`inbox${count++}`)
})
/** The notice of the small session is always due; one test looks at that. */
const items = async (actor: UserActor) => (await waitingFor(actor, NOW)).filter(({ code }) => code !== "notice_due")
const codes = async (actor: UserActor) => (await items(actor)).map(({ code }) => code)
const press = async (actor: UserActor, code: string) => {
  const id = (await items(actor)).find((item) => item.code === code)?.id ?? ""
  accepted(await settleWaiting(actor, { code, id }, NOW))
}

it("a proposal waits for everybody who may check it but its author, then for whoever publishes", {
  tags: "ci",
}, async () => {
  const { organiser, second, checker, clerk, outsider, eventId } = session
  expect(await codes(checker)).toEqual([])
  const { versionId } = accepted(await proposeVersion(organiser, eventId, "", NOW))
  expect(await codes(checker)).toEqual(["version_to_check"])
  expect(await codes(second)).toEqual(["version_to_check"])
  for (const other of [organiser, clerk, outsider]) expect(await codes(other), other.name).toEqual([])
  accepted(await checkVersion(checker, versionId, NOW))
  expect(await codes(checker)).toEqual([])
  expect(await codes(organiser)).toEqual(["version_to_publish"])
  accepted(await publishVersion(organiser, versionId, NOW))
  expect(await codes(organiser)).toEqual([])
})

it("submitted seats wait for another one to check them", async () => {
  const { organiser, second, eventId, planId } = session
  const { revision } = await db().seatingPlan.findUniqueOrThrow({ where: { id: planId } })
  accepted(await submitRelease(organiser, { eventId, planId, revision, note: "" }, NOW))
  expect(await codes(organiser)).toEqual([])
  expect(await items(second)).toMatchObject([
    {
      code: "release_to_check",
      sentence: `核对座次：第一次全体会议（${organiser.name}提交）`,
      href: `/events/${eventId}/seating/${session.opening}/releases`,
      eventId,
    },
  ])
})

it("leave that was asked for waits for somebody who did not enter it, and then the seat does", {
  tags: "ci",
}, async () => {
  const { organiser, second, checker, eventId } = session
  await published(session)
  const [row] = (await receiptsFor(organiser, eventId, null)) ?? []
  const id = row?.recipientId ?? ""
  const leave = answerFields.parse({ answer: "LEAVE", reason: "住院" })
  const answered = accepted(await enterAnswer(organiser, id, leave, NOW))
  expect(await items(second)).toMatchObject([{ code: "leave_to_decide", eventId }])
  for (const other of [organiser, checker]) expect(await codes(other), other.name).toEqual([])
  const leaveItem = { code: "leave_to_decide", id: answered.presenceId }
  const gone = { ok: false, refusal: { code: "no_such_waiting_item" } }
  for (const other of [organiser, checker]) expect(await settleWaiting(other, leaveItem, NOW), other.name).toEqual(gone)
  // The person has a seat, so Today's button leads to the desk. The API approves without it.
  expect(await settleWaiting(second, leaveItem, NOW)).toEqual(gone)
  accepted(await decidePresence(second, leaveItem.id, { decision: "APPROVED", note: "" }, NOW))
  expect(await db().presence.findUnique({ where: { id: leaveItem.id } })).toMatchObject({ decision: "APPROVED" })
  expect(await items(second)).toMatchObject([{ code: "seat_to_clear", detail: "第一次全体会议" }])
  await db().seatAssignment.deleteMany({ where: { participationId: row?.participationId } })
  expect(await codes(second)).toEqual([])
})

it("a leave that nobody else may approve waits for whoever entered it, who has no button to approve it", {
  tags: "ci",
}, async () => {
  const { organiser, second, eventId } = session
  await published(session)
  await db().user.update({ where: { id: second.id }, data: { disabledAt: NOW } })
  const [row] = (await receiptsFor(organiser, eventId, null)) ?? []
  const leave = answerFields.parse({ answer: "LEAVE", reason: "住院" })
  const { presenceId: id } = accepted(await enterAnswer(organiser, row?.recipientId ?? "", leave, NOW))
  expect(await items(organiser)).toMatchObject([{ code: "leave_to_decide", id, button: "办理" }])
  expect((await settleWaiting(organiser, { code: "leave_to_decide", id }, NOW)).ok).toBe(false)
})

it("the navigation counts who has not answered, as the list of receipts has them", async () => {
  const { organiser, eventId } = session
  await published(session)
  const access = await eventFor(organiser, eventId)
  if (!access) throw new Error("no event")
  const open = async () =>
    ((await receiptsFor(organiser, eventId, null)) ?? []).filter(({ standing }) => standing === "unanswered")
  const all = await open()
  expect(all.length).toBeGreaterThan(1)
  expect((await eventCounts(organiser, access.event, NOW)).notices?.count).toBe(all.length)
  accepted(await enterAnswer(organiser, all[0]?.recipientId ?? "", answerFields.parse({ answer: "ATTEND" }), NOW))
  expect(await open()).toHaveLength(all.length - 1)
  expect((await eventCounts(organiser, access.event, NOW)).notices?.count).toBe(all.length - 1)
})

it("the checker who is chosen becomes a member and finds the proposal; what they return waits for its author", {
  tags: "ci",
}, async () => {
  const { organiser, clerk, checker, outsider, eventId } = session
  const offered = async (actor: UserActor) => (await checkerChoices(actor, eventId)).map(({ id }) => id)
  expect((await offered(organiser))[0]).toBe(checker.id)
  expect(await offered(clerk), "a clerk admits nobody").not.toContain(outsider.id)
  for (const { id } of [organiser, clerk])
    expect(codeOf(await proposeVersion(organiser, eventId, "", NOW, id))).toBe("no_such_checker")
  const { versionId } = accepted(await proposeVersion(organiser, eventId, "", NOW, outsider.id))
  expect(await codes(outsider)).toEqual(["version_to_check"])
  accepted(await returnVersion(outsider, versionId, "座位未定", NOW))
  expect(await items(organiser)).toMatchObject([{ code: "version_returned", detail: "座位未定" }])
  accepted(await proposeVersion(organiser, eventId, "", NOW))
  expect(await codes(organiser)).toEqual([])
})

it("a notice waits in the week before its period runs out", async () => {
  const { organiser, checker } = session
  expect(await waitingFor(organiser, new Date("2026-12-29T02:00Z"))).toEqual([])
  expect(await waitingFor(checker, NOW)).toEqual([])
  expect(await waitingFor(organiser, NOW)).toMatchObject([
    { code: "notice_due", due: new Date("2027-01-06T23:59+08:00"), event: "县人大二次会议" },
  ])
  await published(session)
  expect(await waitingFor(organiser, NOW)).toEqual([])
})

it("a paper waits for a second person's signature, and an election for its result", async () => {
  const { organiser, checker, clerk, eventId, opening: meetingId } = session
  accepted(await draftLetter(organiser, { eventId, kind: "meeting", meetingId }))
  await db().election.create({ data: { eventId, meetingId, title: "补选", colour: "red", state: "issued", setup: {} } })
  expect(await codes(checker)).toEqual(["letter_to_sign"])
  expect(await codes(organiser)).toEqual(["election_to_confirm"])
  expect(await codes(clerk)).toEqual([])
})

it("one's own tasks, a swap of shifts and a room are listed by deadline, and settled by one press", async () => {
  const { clerk, organiser, eventId, people } = session
  const day = (date: string) => new Date(`2027-01-${date}:00+08:00`)
  const staff = await db().participation.findUniqueOrThrow({ where: { id: people.周海燕 } })
  await db().user.update({ where: { id: clerk.id }, data: { personId: staff.personId } })
  const task = { eventId, kind: "OTHER", ownerId: staff.id, status: "ACCEPTED" } as const
  await db().task.create({ data: { ...task, title: "订餐", dueAt: day("04T17") } })
  await db().task.create({ data: { ...task, title: "撤场", dueAt: day("14T17") } })
  const shift = { eventId, role: "staff", plannedAs: "workday" }
  const own = await db().dutyShift.create({
    data: { ...shift, holderId: staff.id, startsAt: day("13T08"), endsAt: day("13T18") },
  })
  await db().dutyShift.create({
    data: { ...shift, holderId: people.王伟, swapWithId: own.id, startsAt: day("14T08"), endsAt: day("14T18") },
  })
  expect((await items(clerk)).map(({ sentence }) => sentence)).toEqual(["订餐", "3 项任务待接收", "王伟申请与您换班"])
  await press(clerk, "tasks_to_accept")
  expect(await codes(clerk)).toEqual(["task_due", "swap_to_answer"])

  const { id: roomId } = await db().room.findFirstOrThrow()
  const asked = { roomId, title: "座谈会", bookedById: clerk.id, bookedByName: "苏波", status: "REQUESTED" } as const
  const { id } = await db().booking.create({ data: { ...asked, startsAt: day("07T09"), endsAt: day("07T10") } })
  expect(await items(organiser)).toMatchObject([
    { code: "tasks_overdue" },
    { code: "room_to_approve", due: day("07T09") },
  ])
  await press(organiser, "room_to_approve")
  expect(await db().booking.findUnique({ where: { id } })).toMatchObject({ status: "CONFIRMED" })
})

it("what the absence rules propose waits for those who run the event, until it is decided", async () => {
  const { organiser, checker, eventId, people } = session
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: people.王伟 } })
  const absent = { personId, eventId, category: "session", standing: "absent", approved: false }
  const unsaid = { reason: "", askedOn: "", byName: "" }
  await db().enteredAttendance.createMany({
    data: ["2025-01-10", "2026-01-10"].map((date) => ({ ...absent, ...unsaid, date, meeting: `${date} 大会` })),
  })
  expect(await items(organiser)).toMatchObject([{ sentence: "1 项缺席处理建议待研究决定" }])
  expect(await codes(checker)).toEqual([])
  const [proposal] = (await absencesFor(organiser, eventId, NOW))?.proposals ?? []
  const decided = {
    statement: "",
    outcome: DECISION_OUTCOMES[0],
    deciders: "常委会",
    decidedOn: "2027-01-04",
    byName: "",
  }
  await db().absenceDecision.create({
    data: { ...decided, personId, eventId, proposalKey: proposal?.key ?? "", at: NOW },
  })
  expect(await codes(organiser)).toEqual([])
})

it("what had to be done for a meeting waits no longer once it is closed; what follows it does", async () => {
  const { clerk, eventId, opening: meetingId } = session
  const owner = await db().participation.findFirstOrThrow({ where: { eventId } })
  await db().user.update({ where: { id: clerk.id }, data: { personId: owner.personId } })
  await db().task.deleteMany({ where: { eventId } })
  const task = { eventId, meetingId, kind: "OTHER", ownerId: owner.id, status: "ACCEPTED", dueAt: NOW } as const
  await db().task.create({ data: { ...task, title: "摆桌牌" } })
  await db().task.create({ data: { ...task, title: "收桌牌", stage: "after" } })
  const titles = async () => (await items(clerk)).map(({ sentence }) => sentence)
  expect(await titles()).toEqual(["摆桌牌", "收桌牌"])
  await db().meetingState.create({ data: { eventId, meetingId, phase: "closed", since: NOW } })
  expect(await titles()).toEqual(["收桌牌"])
})
