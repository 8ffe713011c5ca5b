// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { leaveFields } from "@/lib/core/presence/schema"
import type { UserActor } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { refusalText } from "@/lib/kernel/refusal-text"
import { moveGuests } from "@/lib/logistics/lodging/store/stays"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { asEdit, askFirst } from "@/lib/platform/editing"
import { wordsFor } from "@/lib/platform/messages"
import { appointmentInput } from "@/lib/schedule/bookings/schema"
import { createAppointment, removeAppointment } from "@/lib/schedule/bookings/store/appointments"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { allJobs } from "@/lib/workflows/jobs/store"
import { historyFor, lastEventWithStep, officeHistoryFor, rowStepsFor } from "@/lib/workflows/undo/queries/list"
import { call, outcomeOf, tokenOf } from "@/tests/support/api/client"
import { freshDatabase } from "@/tests/support/database"
import { turnStep } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"
import { atForm, busySession, EVERYTHING, ONLY_TASK } from "../late-change/busy-session"
import { later } from "../late-change/desk"
import { accepted, codeOf, NOW } from "../publishing/flow"
import { addPerson } from "../publishing/session"

freshDatabase({ forEachTest: true })
beforeEach(() => {
  let ticks = 0
  vi.spyOn(clock, "now").mockImplementation(() => new Date(NOW.getTime() + ++ticks))
})
afterEach(() => void vi.restoreAllMocks())

type Busy = Awaited<ReturnType<typeof busySession>>

const APPROVED = { decision: "APPROVED", note: "" } as const
const REFUSED = { decision: "REFUSED", note: "须出席" } as const
const decide = editPlan(decidePresence)
const turn = editPlan(turnStep)
const stepIn = (area: string) => db().step.findFirstOrThrow({ where: { area }, orderBy: { id: "desc" } })
const rowOf = (id: string) => db().presence.findUniqueOrThrow({ where: { id } })

async function requested({ eventId, id }: Busy) {
  const delegate = { kind: "delegate", eventId, participationId: id, name: "李龚" } as const
  accepted(await askLeave(delegate, leaveFields.parse({ scope: "event", reason: "因病" }), 1, NOW))
  const row = await db().presence.findFirstOrThrow({ where: { participationId: id, decision: "PENDING" } })
  return { delegate, presenceId: row.id }
}

async function colleagueIn({ eventId }: Busy): Promise<UserActor> {
  const colleague = await makeUser("tongshi", "ORGANISER")
  await db().eventMember.create({ data: { eventId, userId: colleague.id, areas: [] } })
  return colleague
}

async function sickDays({ personId }: Busy, actor: UserActor, more: object = {}): Promise<string> {
  const span = { personId, title: "住院", day: "2027-01-12", from: "00:00", endDay: "2027-01-15", to: "18:00" }
  const input = appointmentInput.parse({ ...span, absent: true, approvedBy: "主任", ...more })
  return accepted(await editPlan(createAppointment)(actor, input)).id
}

/** Why the step is not turned, as the user reads it. */
async function refusalOf(...asked: Parameters<typeof turnStep>): Promise<string> {
  const outcome = await turn(...asked)
  const words = { refusals: wordsFor("zh-CN", "refusals"), findings: wordsFor("zh-CN", "findings.titles") }
  return outcome.ok ? "" : refusalText(outcome.refusal, { ...words, list: (things) => things.join("、") })
}

test("an approval is taken back to the request, gives all back once, and is made again", async () => {
  const busy = await busySession()
  const { organiser, eventId } = busy
  const { delegate, presenceId } = await requested(busy)
  const request = await rowOf(presenceId)
  expect(await lastEventWithStep(organiser, "leave")).toBeNull()
  accepted(await decide(organiser, presenceId, APPROVED, NOW))
  const approval = await rowOf(presenceId)
  const step = await stepIn("leave")
  expect(await lastEventWithStep(organiser, "leave")).toBe(eventId)
  expect((await rowStepsFor(organiser, "leave", eventId)).undo).toMatchObject([{ id: String(step.id), title: "李龚" }])

  const { asked, agree } = await atForm(() => turn(organiser, step))
  expect(asked).toMatch(/房间安排已恢复.*请电话通知李龚、贺志刚。/s)
  expect(await busy.holds()).toEqual(ONLY_TASK)
  await agree()
  expect([await rowOf(presenceId), await busy.holds()]).toEqual([request, EVERYTHING])
  expect(JSON.stringify((await db().outboxMessage.findMany()).map(({ payload }) => payload))).toContain("待审批")
  expect(codeOf(await turn(organiser, step))).toBe("step_turned_already")

  accepted(await turn(organiser, step, true))
  expect([await rowOf(presenceId), await busy.holds()]).toEqual([approval, ONLY_TASK])
  accepted(await editPlan(withdrawLeave)(delegate, presenceId, NOW))
  expect(await refusalOf(organiser, step)).toMatch(/李龚于.*撤回请假/)
  expect([await busy.holds(), await db().carRequest.count()]).toEqual([EVERYTHING, 1])
})

test("decisions through the API are taken back in their order, and only by those who decide", {
  tags: "ci",
}, async () => {
  const busy = await busySession()
  const { organiser, clerk, eventId } = busy
  const { presenceId } = await requested(busy)
  const token = await tokenOf(organiser, { writes: true }, NOW)
  const send = async (body: object) => {
    expect(outcomeOf(await call(token, `POST /receipts/${presenceId}/decisions`, body))).toBe("200")
    return stepIn("leave")
  }
  const approval = await send(APPROVED)
  const refusal = await send(REFUSED)
  const { entries } = await historyFor(organiser, eventId, 1)
  expect(entries.filter(({ area }) => area === "leave").map(({ can }) => can)).toEqual(["undo", "later"])
  expect(codeOf(await turn(clerk, refusal))).toBe("no_such_step")
  expect(codeOf(await turn(organiser, approval))).toBe("step_overtaken")
  accepted(await turn(organiser, refusal))
  expect([(await rowOf(presenceId)).decision, await busy.holds()]).toEqual(["APPROVED", ONLY_TASK])
  accepted(await turn(organiser, approval))
  expect([(await rowOf(presenceId)).decision, await busy.holds()]).toEqual(["PENDING", EVERYTHING])
})

test("a substitute leaves the list and returns, and whoever entered the request cannot approve it by redo", {
  tags: "ci",
}, async () => {
  const busy = await busySession()
  const { organiser, eventId } = busy
  const colleague = await colleagueIn(busy)
  const participationId = await addPerson(eventId, "钱局长", null, false, "OBSERVER")
  const entered = { participationId, saidAt: NOW, saidById: colleague.id, saidByName: colleague.name }
  const { id } = await db().presence.create({
    data: { ...entered, answer: "SUBSTITUTE", decision: "PENDING", substituteName: "欧阳替", substitutePost: "副局长" },
  })
  const standing = () => db().participation.findMany({ where: { standsForId: participationId } })
  accepted(await decide(organiser, id, APPROVED, NOW))
  const step = await stepIn("leave")
  accepted(await turn(colleague, step))
  expect(await standing()).toEqual([])
  expect(codeOf(await turn(colleague, step, true))).toBe("entered_by_yourself")
  accepted(await turn(organiser, step, true))
  expect(await standing()).toMatchObject([{ id: (await rowOf(id)).substituteId }])
  accepted(await turn(organiser, step))
  expect(await standing()).toEqual([])
})

test("an approval stays once a meeting that it covers has closed", async () => {
  const busy = await busySession()
  const { organiser, eventId, opening } = busy
  const { presenceId } = await requested(busy)
  accepted(await decide(organiser, presenceId, APPROVED, NOW))
  await db().meetingState.create({ data: { eventId, meetingId: opening, phase: "closed", since: later(30) } })
  expect(codeOf(await turn(organiser, await stepIn("leave")))).toBe("meeting_closed")
  expect((await rowOf(presenceId)).decision).toBe("APPROVED")
})

test("an absence that is over stays once a meeting in it has closed", async () => {
  const busy = await busySession()
  const { organiser, eventId, opening } = busy
  await sickDays(busy, organiser)
  await db().meetingState.create({ data: { eventId, meetingId: opening, phase: "closed", since: later(30) } })
  vi.spyOn(clock, "now").mockReturnValue(new Date("2027-01-20T00:00:00Z"))
  expect(codeOf(await turn(organiser, await stepIn("bookings")))).toBe("meeting_closed")
})

test("when the desk has cleared the seat, undoing the approval has Today offer the desk's undo", async () => {
  const busy = await busySession()
  const { presenceId } = await requested(busy)
  accepted(await decide(busy.organiser, presenceId, APPROVED, NOW))
  const input = busy.asked({ what: "leave", who: busy.id, scope: "event" }, { answers: busy.chairedBy("张三") })
  const { changeId } = accepted(await busy.confirm(input))
  const offered = async () => (await waitingFor(busy.organiser, NOW)).find(({ code }) => code === "comes_after_all")?.id
  expect(await offered()).toBeUndefined()
  accepted(await turn(busy.organiser, await stepIn("leave")))
  expect(await offered()).toBe(changeId)
})

test("an absence among the appointments, and its deletion, are taken back and made again with their leave", {
  tags: "ci",
}, async () => {
  const busy = await busySession()
  const { organiser, clerk, id } = busy
  const state = async () => [
    await db().occupancy.count({ where: { cause: "APPOINTMENT" } }),
    (await db().presence.findMany({ where: { participationId: id, endedAt: null } })).map((row) => row.decidedByName),
    await busy.holds(),
  ]
  const away = [1, ["主任"], ONLY_TASK]
  const present = [0, [], EVERYTHING]
  const holdId = await sickDays(busy, organiser)
  const entered = await stepIn("bookings")
  expect((await rowStepsFor(organiser, "bookings", OFFICE_ID)).undo).toMatchObject([{ title: "李龚" }])
  expect(JSON.stringify(await officeHistoryFor(clerk, 1))).not.toContain("李龚")
  expect(codeOf(await turn(clerk, entered))).toBe("no_such_step")
  await (await atForm(() => turn(organiser, entered))).agree()
  expect(await state()).toEqual(present)
  await (await atForm(() => turn(organiser, entered, true))).agree()
  expect(await state()).toEqual(away)
  accepted(await editPlan(removeAppointment)(organiser, { holdId }))
  accepted(await turn(organiser, await stepIn("bookings")))
  expect(await state()).toEqual(away)
  accepted(await turn(organiser, entered))
  expect(await state()).toEqual(present)
  await db().eventMember.deleteMany({ where: { userId: organiser.id } })
  expect(codeOf(await turn(organiser, entered, true))).toBe("no_such_step")
})

test("leave that was only asked for comes back as a request", async () => {
  const busy = await busySession()
  await sickDays(busy, busy.organiser, { approvedBy: "" })
  const step = await stepIn("bookings")
  accepted(await turn(busy.organiser, step))
  accepted(await turn(busy.organiser, step, true))
  expect(await db().presence.findMany({ where: { endedAt: null } })).toMatchObject([{ decision: "PENDING" }])
})

/** Takes 李龚 out of his room and puts him back, which leaves a step. */
async function lodged({ organiser, eventId, id }: Busy) {
  const { roomId } = await db().stay.findFirstOrThrow({ where: { participationId: id } })
  for (const to of [null, roomId])
    accepted(
      await moveGuests(
        organiser,
        { eventId, moves: [{ participationId: id, was: to ? null : roomId, roomId: to, pinned: false }] },
        NOW,
      ),
    )
  return stepIn("lodging")
}

test("the undo of a bed or a car that leave has freed names that leave, until it is taken back", async () => {
  const busy = await busySession()
  const colleague = await colleagueIn(busy)
  const placed = await lodged(busy)
  const { presenceId } = await requested(busy)
  accepted(await decide(colleague, presenceId, APPROVED, NOW))
  expect(await refusalOf(busy.organiser, placed)).toMatch(RegExp(`${colleague.name}于.*审批请假、委托出席“李龚”`))
  expect(await refusalOf(busy.organiser, await stepIn("cars"))).toMatch(RegExp(`${colleague.name}于.*审批请假`))
  accepted(await turn(colleague, await stepIn("leave")))
  expect(await refusalOf(busy.organiser, placed)).toBe("")
})

test("the undo of a bed that the desk has freed names who did that", async () => {
  const busy = await busySession()
  const colleague = await colleagueIn(busy)
  const placed = await lodged(busy)
  const happened = { what: "leave", who: busy.id, scope: "event", reason: "住院", approvedBy: "主任" }
  accepted(await busy.confirm(busy.asked(happened, { answers: busy.chairedBy("张三") }), { publish: false }, colleague))
  const { presenceId } = await requested({ ...busy, id: busy.people.王伟 })
  accepted(await decide(busy.organiser, presenceId, REFUSED, NOW))
  expect(await refusalOf(busy.organiser, placed)).toMatch(RegExp(`${colleague.name}于.*请假.*“李龚”`))
})

test("the question before an undo or a redo says which it is", async () => {
  const busy = await busySession()
  const { presenceId } = await requested(busy)
  const kindOf = async (save: () => Promise<object>) =>
    (await asEdit({ revision: null, own: [] }, save)).question.consequences.kind
  expect(await kindOf(() => decide(busy.organiser, presenceId, APPROVED, NOW))).toBe("follows")
  accepted(await decide(busy.organiser, presenceId, APPROVED, NOW))
  const step = await stepIn("leave")
  expect(await kindOf(() => turn(busy.organiser, step))).toBe("undo")
  accepted(await turn(busy.organiser, step))
  expect(await kindOf(() => turn(busy.organiser, step, true))).toBe("redo")
})

test("a question is a plain confirmation only when nothing in it follows", async () => {
  const kindOf = async (...kinds: ("follows" | "remains")[]) => {
    const save = () =>
      inTransaction(async (tx) => {
        for (const kind of kinds) askFirst(tx, [{ title: { en: kind }, lines: [] }], kind)
        return accept(null)
      })
    return (await asEdit({ revision: null, own: [] }, save)).question.consequences.kind
  }
  expect(await kindOf("remains")).toBe("remains")
  expect(await kindOf("remains", "follows")).toBe("follows")
  expect(await kindOf("follows", "remains")).toBe("follows")
})

test("the office's steps go after 90 days although no other is written, and what an absence has freed stays", async () => {
  const busy = await busySession()
  await sickDays(busy, busy.organiser, { approvedBy: "" })
  const { run } = allJobs().find(({ name }) => name === "retention_round")
  const areasAfter = async (days: number) => {
    await run(later(days * 1440))
    return new Set((await db().step.findMany({ where: { eventId: OFFICE_ID } })).map(({ area }) => area))
  }
  expect(await areasAfter(89)).toEqual(new Set(["cars", "bookings", "absence"]))
  expect(await areasAfter(91)).toEqual(new Set(["absence"]))
  expect(await db().step.count({ where: { area: "lodging" } })).toBeGreaterThan(0)
})
