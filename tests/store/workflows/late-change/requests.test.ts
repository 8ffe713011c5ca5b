// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { askedFor } from "@/app/(office)/events/[eventId]/change/asked"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { enterAnswer } from "@/lib/core/notices/store/answer"
import { answerFields, leaveFields } from "@/lib/core/presence/schema"
import type { UserActor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { settleWaiting } from "@/lib/workflows/inbox/store"
import { type ChangeInput, changeInput } from "@/lib/workflows/late-change/schema"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { formFor, undoAndReview } from "@/tests/support/late-change"
import { accepted, codeOf, NOW, published } from "../publishing/flow"
import { busySession, EVERYTHING, NOTHING_HELD } from "./busy-session"
import { type LateDesk, lateDesk, later } from "./desk"

freshDatabase({ forEachTest: true })
beforeEach(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
afterEach(() => void vi.restoreAllMocks())

const undo = undoAndReview
const lineOf = async (actor: UserActor) =>
  (await waitingFor(actor, later(1))).find(({ code }) => code === "leave_to_decide")
const standing = () => db().presence.findMany({ where: { answer: "LEAVE", endedAt: null } })

/** What the form at this address saves. */
const formAt = (eventId: string, search: object, typed = {}) =>
  changeInput.parse({ eventId, happened: { ...askedFor(eventId, search).address, ...typed } })

/** A request from the person's phone, and what Today's button gives to the desk. */
async function requested({ session: { eventId, organiser }, idOf }: LateDesk, name: string, scope = "event") {
  const delegate = { kind: "delegate", eventId, participationId: idOf(name), name } as const
  accepted(await askLeave(delegate, leaveFields.parse({ scope, reason: "因病" }), 1, NOW))
  const line = await lineOf(organiser)
  const search = Object.fromEntries(new URL(line.leadsTo ?? "/", "http://huiwu.test").searchParams)
  return { delegate, line, input: line.leadsTo && formAt(eventId, search) }
}
const approvedBy = (input: ChangeInput, name: string) => ({
  ...input,
  happened: { ...input.happened, approvedBy: name },
})

test("one confirmation approves a chair's request and frees all, and one undo lets it wait again", async () => {
  const busy = await busySession()
  const { eventId, organiser } = busy
  const seats = await busy.seats()
  const { line, input } = await requested(busy, "李龚")
  expect(line).toMatchObject({ press: undefined, href: `/events/${eventId}/notices` })
  expect((await busy.desk(input)).request).toMatchObject({ reason: "因病", needsApprover: false })
  const { changeId, versionId } = accepted(await busy.confirm({ ...input, answers: busy.chairedBy("张三") }))
  expect(await standing()).toMatchObject([
    { id: line.id, decision: "APPROVED", saidByName: "李龚", decidedByName: organiser.name, enteredByName: "" },
  ])
  expect(await busy.holds()).toEqual(NOTHING_HELD)
  expect(await busy.seats()).not.toHaveProperty("李龚")
  const chairs = () => db().meetingScope.findMany({ where: { role: "CHAIR" } })
  expect(await chairs()).toMatchObject([{ participationId: busy.people.张三 }])
  expect((await formFor(organiser, input, later(6))).absence).toBeNull()
  accepted(await confirmUrgent(busy.checker, versionId, later(6)))

  const undone = accepted(await undo(organiser, { eventId, changeId }, later(7)))
  accepted(await confirmUrgent(busy.checker, undone.versionId, later(8)))
  expect(await db().outboxMessage.count({ where: { kind: "decision" } }), "approved, and waiting again").toBe(2)
  expect(await standing()).toMatchObject([{ decision: "PENDING", reason: "因病", saidAt: NOW, decidedByName: null }])
  expect([await busy.holds(), await busy.seats()]).toEqual([EVERYTHING, seats])
  expect(await chairs()).toMatchObject([{ participationId: busy.id }])
  expect(JSON.stringify(await db().outboxMessage.findMany({ select: { payload: true } }))).toContain("待审批")
  expect((await lineOf(organiser)).sentence).toBe(line.sentence)
})

test("a request that is approved as a late change is answered at once, and not again with the version", async () => {
  const late = await lateDesk()
  const { input } = await requested(late, "张三")
  await db().outboxMessage.deleteMany()
  const messages = () => db().outboxMessage.findMany({ where: { payload: { path: ["name"], equals: "张三" } } })
  const { versionId } = accepted(await late.confirm(input))
  expect(await messages()).toMatchObject([{ kind: "decision" }])
  accepted(await confirmUrgent(late.session.checker, versionId, later(6)))
  expect(await messages()).toHaveLength(1)
})

test("a request that touches no seat or role is approved with one press", async () => {
  const late = await lateDesk()
  const { line } = await requested(late, "王伟", `meeting:${late.session.debate}`)
  expect(line.leadsTo).toBeUndefined()
  accepted(await settleWaiting(late.session.organiser, line, later(2)))
  expect(await standing()).toMatchObject([{ decision: "APPROVED" }])
})

test("the request of a speaker without a seat leads to the desk, which keeps to its scope", async () => {
  const late = await lateDesk()
  const { debate } = late.session
  await db().meetingScope.create({
    data: { meetingId: debate, role: "SPEAK", kind: "PERSON", participationId: late.idOf("王伟") },
  })
  await published(late.session)
  const { input } = await requested(late, "王伟", "afternoon:2027-01-13")
  expect((await late.desk(input)).lines.meetings).toMatchObject([{ meetingId: debate }])
})

test("whoever entered a request does not approve it at the desk, but enters a leader's approval", async () => {
  const late = await lateDesk()
  const { organiser } = late.session
  const who = late.idOf("王伟")
  const { id } = await db().noticeRecipient.findFirstOrThrow({ where: { participationId: who } })
  const fields = answerFields.parse({ answer: "LEAVE", reason: "住院" })
  const { presenceId: requestId } = accepted(await enterAnswer(organiser, id, fields, NOW))
  const input = late.asked({ what: "leave", who, scope: "event", requestId })
  expect((await formFor(organiser, input, later(1))).absence.request.needsApprover).toBe(true)
  expect(codeOf(await late.confirm(input))).toBe("needs_approver")
  expect(codeOf(await late.confirm(approvedBy(input, organiser.name)))).toBe("entered_by_yourself")
  expect(await late.seats()).toHaveProperty("王伟")
  accepted(await late.confirm(approvedBy(input, "主任")))
  expect(await standing()).toMatchObject([{ id: requestId, decidedByName: "主任", enteredByName: organiser.name }])
})

test("another person's request is not found, and the undo does not revive one that was withdrawn", async () => {
  const late = await lateDesk()
  const { eventId, organiser } = late.session
  const { delegate, line, input } = await requested(late, "王伟")
  const ofOther = late.asked({ what: "leave", who: late.idOf("赵四"), scope: "event", requestId: line.id })
  expect((await formFor(organiser, ofOther, later(2))).absence).toBeNull()
  const { changeId } = accepted(await late.confirm(input))
  accepted(await editPlan(withdrawLeave)(delegate, line.id, later(6)))
  accepted(await undo(organiser, { eventId, changeId }, later(7)))
  expect([await standing(), (await late.seats()).王伟]).toEqual([[], "0/0/1"])
})

test.each(["waits", "approved"])(
  "a substitute whose request %s takes the seat at the desk, and is listed once",
  async (state) => {
    const late = await lateDesk()
    const { eventId, organiser, checker } = late.session
    const participationId = late.idOf("赵四")
    await db().participation.update({ where: { id: participationId }, data: { category: "OBSERVER" } })
    const scope = { meetingId: late.session.opening, role: "ATTEND", kind: "CATEGORY", ref: "OBSERVER" } as const
    await db().meetingScope.create({ data: scope })
    const seats = await late.seats()
    const delegate = { kind: "delegate", eventId, participationId, name: "赵四" } as const
    const proxy = { answer: "SUBSTITUTE", substituteName: "石磊", substitutePost: "副局长" } as const
    accepted(await askLeave(delegate, { ...leaveFields.parse({ scope: "event", reason: "出差" }), ...proxy }, 1, NOW))
    const asking = () => db().presence.findFirstOrThrow({ where: { ...proxy, endedAt: null } })
    const { id } = await asking()
    if (state === "approved")
      accepted(await editPlan(decidePresence)(organiser, id, { decision: "APPROVED", note: "" }, NOW))
    const before = await asking()
    const line = (await waitingFor(organiser, later(1))).find((item) => item.id === id || item.code === "seat_to_clear")
    const search = { what: "substitute", who: participationId, requestId: id }
    expect(line.leadsTo ?? line.href).toContain(state === "waits" ? `${new URLSearchParams(search)}` : "/publish?only=")
    const input = formAt(eventId, search, { name: "石磊" })
    const shown = JSON.stringify((await late.desk(input)).lines.told)
    expect(shown.match(/石磊/g)).toEqual(["石磊"])
    const { changeId, versionId } = accepted(await late.confirm(input))
    accepted(await confirmUrgent(checker, versionId, later(6)))
    expect((await late.seats()).石磊).toBe(seats.赵四)
    expect(await asking()).toMatchObject({
      id,
      decision: "APPROVED",
      substituteId: before.substituteId ?? expect.any(String),
    })
    const { people } = (await latestPublished(db(), eventId)).snapshot
    expect(people.filter(({ name }) => name === "石磊")).toHaveLength(1)

    accepted(await editPlan(undoChange)(organiser, { eventId, changeId }, later(7)))
    expect([await late.seats(), (await asking()).decision]).toEqual([seats, before.decision])
  },
)
