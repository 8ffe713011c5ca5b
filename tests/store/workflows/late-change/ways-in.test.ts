// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { removeDeath, writeDeath } from "@/lib/core/directory/store/deaths"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { leaveFields } from "@/lib/core/presence/schema"
import { accept } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { appointmentInput } from "@/lib/schedule/bookings/schema"
import { createAppointment, removeAppointment } from "@/lib/schedule/bookings/store/appointments"
import { editPlan, editPlanAs } from "@/lib/workflows/editing/store/edit-plan"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { settleWaiting } from "@/lib/workflows/inbox/store"
import { recordFormat } from "@/lib/workflows/late-change/schema/record"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { confirmUrgent, publishVersion } from "@/lib/workflows/publishing/store/publish"
import { countUnpublished } from "@/lib/workflows/review/queries/changes"
import { undoOrRedo } from "@/lib/workflows/undo/store/turn"
import { call, outcomeOf, tokenOf } from "@/tests/support/api/client"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { accepted, checked, codeOf, NOW, published } from "../publishing/flow"
import { addPerson, at } from "../publishing/session"
import { atForm, busySession, EVERYTHING, NOTHING_HELD, ONLY_TASK } from "./busy-session"
import { lateDesk, later, saidBy } from "./desk"

freshDatabase({ forEachTest: true })
beforeEach(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
afterEach(() => void vi.restoreAllMocks())

const APPROVED = { decision: "APPROVED", note: "" } as const
const decide = editPlan(decidePresence)
const withdraw = editPlan(withdrawLeave)
const remove = editPlan(deleteParticipants)

/** A request for leave from the person's phone. */
async function requested({ eventId, id }: { eventId: string; id: string }, scope = "event") {
  const delegate = { kind: "delegate", eventId, participationId: id, name: "李龚" } as const
  accepted(await askLeave(delegate, leaveFields.parse({ scope, reason: "因病" }), 1, NOW))
  const row = await db().presence.findFirstOrThrow({ where: { participationId: id, decision: "PENDING" } })
  return { delegate, presenceId: row.id }
}

async function turnNewest({ eventId, organiser }: Awaited<ReturnType<typeof busySession>>, redo = false) {
  const step = await db().step.findFirstOrThrow({ where: { eventId, area: "people" }, orderBy: { id: "desc" } })
  accepted(await editPlan(undoOrRedo)(organiser, { eventId, stepId: String(step.id), redo }))
}

test("approved leave shows and frees what the person holds, leaves their roles open, and a phone takes it back", async () => {
  const busy = await busySession()
  const { delegate, presenceId } = await requested(busy)
  const { asked, agree } = await atForm(() => decide(busy.organiser, presenceId, APPROVED, NOW))
  for (const line of [/取消李龚.*用车/, /301/, /请电话通知/, /座次和分工.*核对并通知/]) expect(asked).toMatch(line)
  expect(await busy.holds()).toEqual(EVERYTHING)
  await agree()
  expect(await busy.holds()).toEqual(ONLY_TASK)
  expect(await db().meetingScope.findMany({ where: { role: "CHAIR" } })).toMatchObject([{ participationId: busy.id }])
  expect(await db().outboxMessage.count({ where: { dedupeKey: { endsWith: busy.backupId } } })).toBe(0)
  accepted(await withdraw(delegate, presenceId, NOW))
  expect(await busy.holds()).toEqual(EVERYTHING)
  expect(await db().step.count({ where: { area: "absence" } })).toBe(0)
  expect(await db().lateChange.count({ where: { undoneAt: null } }), "nothing is left to review").toBe(0)
})

test("the task of somebody who has neither a seat nor a part waits in the review, and passes on with its version", async () => {
  const busy = await busySession()
  const { eventId, organiser, backupId, people } = busy
  await db().task.updateMany({ where: { title: "审定主持词" }, data: { leaderId: backupId } })
  const leader = async () => (await db().task.findFirstOrThrow({ where: { title: "审定主持词" } })).leaderId
  await published(busy.session)
  const { presenceId } = await requested({ eventId, id: backupId })
  accepted(await decide(organiser, presenceId, APPROVED, NOW))
  expect([await leader(), (await countUnpublished(organiser, eventId, NOW)).count]).toEqual([backupId, 1])
  await published(busy.session)
  expect([await leader(), (await countUnpublished(organiser, eventId, NOW)).count]).toEqual([people.周海燕, 0])
})

test("leave that touches nothing else is approved at once, and so is the removal of such a person", async () => {
  const { eventId, organiser, people } = (await lateDesk()).session
  const { presenceId } = await requested({ eventId, id: people.王伟 })
  expect((await atForm(() => decide(organiser, presenceId, APPROVED, NOW))).asked).toBe("")
  expect((await atForm(() => remove(organiser, { eventId, ids: [people.赵四] }))).asked).toBe("")
})

test("the API frees without asking, and gives back when the decision is changed", async () => {
  const busy = await busySession()
  const { presenceId } = await requested(busy)
  const token = await tokenOf(busy.organiser, { writes: true }, NOW)
  const send = (body: object) => call(token, `POST /receipts/${presenceId}/decisions`, body)
  expect(outcomeOf(await send(APPROVED))).toBe("200")
  expect(await busy.holds()).toEqual(ONLY_TASK)
  expect(outcomeOf(await send({ decision: "REFUSED", note: "须出席" }))).toBe("200")
  expect(await busy.holds()).toEqual(EVERYTHING)
})

test("an answer that is refused is named and left undone, and the rest goes ahead", async () => {
  const busy = await busySession()
  // A placeholder cannot own a task, so this one cannot be saved again.
  await db().participation.update({
    where: { id: busy.people.王伟 },
    data: { person: { update: { isPlaceholder: true } } },
  })
  await db().task.updateMany({ where: { leaderId: busy.id }, data: { ownerId: busy.people.王伟 } })
  const { asked, agree } = await atForm(() => remove(busy.organiser, { eventId: busy.eventId, ids: [busy.id] }))
  expect(asked).toMatch(/审定主持词.*\n此项未能自动办理/)
  await agree()
  expect(await busy.holds()).toMatchObject({ car: "CANCELLED", lunch: false, bed: false, bus: false })
})

test("the desk enters no leave beside an approved request, asks for no approver, and its undo leaves the leave standing", async () => {
  const busy = await busySession()
  const { eventId, organiser } = busy
  const { delegate, presenceId } = await requested(busy)
  accepted(await decide(organiser, presenceId, APPROVED, NOW))
  const leave = await db().presence.findMany()
  const seats = await busy.seats()
  const again = busy.asked({ what: "leave", who: busy.id, scope: "event" }, { answers: busy.chairedBy("张三") })
  const { changeId, versionId } = accepted(await busy.confirm(again))
  expect((await busy.desk(again)).isOnLeave).toBe(true)
  expect(await busy.seats()).not.toHaveProperty("李龚")
  accepted(await confirmUrgent(busy.checker, versionId, later(6)))
  accepted(await editPlan(undoChange)(organiser, { eventId, changeId }, later(7)))
  expect([await db().presence.findMany(), await busy.seats(), await busy.holds()]).toEqual([leave, seats, ONLY_TASK])
  accepted(await withdraw(delegate, presenceId, NOW))
  expect(await busy.holds()).toEqual(EVERYTHING)
})

test("a sick day that is deleted after the desk has cleared the seat leaves no leave, and Today offers the seat", async () => {
  const busy = await busySession()
  const { organiser, personId } = busy
  const span = { personId, title: "就医", day: "2027-01-13", from: "08:00", endDay: "2027-01-13", to: "18:00" }
  const sick = appointmentInput.parse({ ...span, absent: true, approvedBy: "主任" })
  const { id: holdId } = accepted(await editPlan(createAppointment)(organiser, sick))
  const from = (scope: string) => busy.asked({ what: "leave", who: busy.id, scope })
  // The second day is not covered.
  expect(codeOf(await busy.confirm(from("event"), { publish: false }))).toBe("needs_approver")
  accepted(await busy.confirm(from(`meeting:${busy.opening}`)))
  accepted(await editPlan(removeAppointment)(organiser, { holdId }))
  expect(await db().presence.count({ where: { endedAt: null } })).toBe(0)
  expect((await waitingFor(organiser, NOW)).find(({ code }) => code === "seat_to_return")?.id).toBe(busy.id)
})

test("of two leaves, the one that stays keeps free what falls into it", async () => {
  const busy = await busySession()
  const whole = await requested(busy)
  accepted(await decide(busy.organiser, whole.presenceId, APPROVED, NOW))
  const morning = await requested(busy, "morning:2027-01-13")
  accepted(await decide(busy.organiser, morning.presenceId, APPROVED, NOW))
  accepted(await withdraw(whole.delegate, whole.presenceId, NOW))
  expect(await busy.holds()).toMatchObject({ car: "CANCELLED", task: true, bed: true })
  accepted(await withdraw(whole.delegate, morning.presenceId, NOW))
  expect(await busy.holds()).toEqual(EVERYTHING)
})

test("an absence among the appointments is leave and takes the cars, while an appointment is neither", {
  tags: "ci",
}, async () => {
  const busy = await busySession()
  const { organiser, personId, id } = busy
  const span = { personId, title: "住院", day: "2027-01-12", from: "00:00", endDay: "2027-01-15", to: "18:00" }
  const enter = (more: object) => editPlan(createAppointment)(organiser, appointmentInput.parse({ ...span, ...more }))
  const errand = { meetingId: "", day: "2027-01-15", time: "15:00", shape: "ONE_WAY", backTime: "" }
  const { requestId } = accepted(await busy.askCar(errand))
  const errandState = async () => (await db().carRequest.findUniqueOrThrow({ where: { id: requestId } })).state
  const leave = () => db().presence.findMany({ where: { participationId: id, endedAt: null } })

  expect((await atForm(() => enter({}))).asked).toBe("")
  expect([await busy.holds(), await leave()]).toEqual([EVERYTHING, []])

  const sick = await atForm(() => enter({ absent: true, approvedBy: "主任", confidential: true }))
  expect(sick.asked).toContain("在 1 项活动或会议中登记为已批准的请假")
  expect(sick.asked).not.toContain("编入")
  const { id: holdId } = await sick.agree()
  expect([await busy.holds(), await errandState()]).toEqual([ONLY_TASK, "CANCELLED"])
  expect(await leave()).toMatchObject([{ decision: "APPROVED", decidedByName: "主任", reason: "个人安排" }])
  expect(codeOf(await busy.askCar({ ...errand, time: "16:00" }))).toBe("car_rider_absent")
  expect(codeOf(await busy.askCar({ ...errand, time: "19:00" }))).toBe("accepted")
  accepted(await editPlan(removeAppointment)(organiser, { holdId }))
  expect([await busy.holds(), await errandState(), await leave()]).toEqual([EVERYTHING, "APPROVED", []])
  expect(
    JSON.stringify(await db().outboxMessage.findMany({ where: { kind: "bookings" }, select: { payload: true } })),
  ).toContain("请假已取消")

  const unapproved = await atForm(() => enter({ absent: true }))
  expect(unapproved.asked).toContain("待批准的请假")
  await unapproved.agree()
  expect(await leave()).toMatchObject([{ decision: "PENDING", reason: "住院" }])
  expect(await busy.holds()).toEqual({ ...EVERYTHING, car: "CANCELLED" })
})

test("a clerk who only keeps the list is shown what goes with a person, and undo and redo follow", async () => {
  const busy = await busySession()
  const { eventId, clerk, id } = busy
  await requested(busy)
  const answers = await db().presence.findMany()
  await db().eventMember.updateMany({ where: { userId: clerk.id }, data: { areas: ["people"] } })
  const { asked, agree } = await atForm(() => remove(clerk, { eventId, ids: [id] }))
  for (const line of [/主持人/, /审定主持词/, /取消李龚.*用车/, /301/, /餐/]) expect(asked).toMatch(line)
  expect(await busy.holds()).toEqual(EVERYTHING)
  await agree()
  for (const redo of [false, true, false]) {
    if (!redo) expect(await busy.holds()).toEqual(NOTHING_HELD)
    await turnNewest(busy, redo)
    if (!redo) expect(await busy.holds()).toEqual(EVERYTHING)
  }
  expect(await db().presence.findMany()).toEqual(answers)
})

test("nobody succeeds somebody with whom they are removed", async () => {
  const busy = await busySession()
  const { eventId, organiser, id, backupId } = busy
  const { asked } = await atForm(() => remove(organiser, { eventId, ids: [id, backupId] }))
  expect(asked).toMatch(/审定主持词.*李龚改为周海燕/)
})

test("somebody who is removed with many others has all freed and passed on, and gets it back", async () => {
  const busy = await busySession()
  const { eventId, organiser } = busy
  const ids = []
  while (ids.length < 30) ids.push(await addPerson(eventId, `来宾${ids.length}`, null, false))
  const alone = await atForm(() => remove(organiser, { eventId, ids: [busy.id] }))
  const { asked, agree } = await atForm(() => remove(organiser, { eventId, ids: [...ids, busy.id] }))
  expect(asked.split("\n")).toEqual(expect.arrayContaining(alone.asked.split("\n")))
  await agree()
  expect(await busy.holds()).toEqual(NOTHING_HELD)
  await turnNewest(busy)
  expect(await busy.holds()).toEqual(EVERYTHING)
})

test("a death frees what the person holds without showing another's event, and taking it back returns all", {
  tags: "ci",
}, async () => {
  const busy = await busySession()
  const keeper = await makeUser("laogan", "CLERK")
  const late = { personId: busy.personId, name: "李龚" }
  const die = () =>
    editPlanAs(keeper, () => inTransaction(async (tx) => accept(await writeDeath(tx, keeper, late, "2027-01-04"))))
  const { asked, agree } = await atForm(die)
  expect(asked).toBe("该人员在其他活动中的安排将一并调整")
  await agree()
  expect(await busy.holds()).toEqual(NOTHING_HELD)
  await editPlanAs(keeper, () => inTransaction(async (tx) => accept(await removeDeath(tx, keeper, late))))
  expect(await busy.holds()).toEqual(EVERYTHING)
})

/** The draft's opening an hour later, whichever way has moved it. */
const moveOpening = (id: string, from = "09:30", to = "11:30") =>
  db().meeting.update({ where: { id }, data: { startsAt: at("2027-01-13", from), endsAt: at("2027-01-13", to) } })

test("a car follows its meeting when the move is published, which says so first and names whom to phone", async () => {
  const busy = await busySession()
  const before = await busy.request()
  await moveOpening(busy.opening)
  const versionId = await checked(busy.session)
  const { asked, agree } = await atForm(() => publishVersion(busy.organiser, versionId, NOW))
  expect(asked).toMatch(/李龚的用车随会议改为.*车辆不变\n.*请电话通知/)
  expect((await busy.request()).at).toBe(before.at)
  await agree()
  expect(await busy.request()).toMatchObject({ at: before.at + 60, backAt: before.backAt + 60, served: true })
})

test("a car does not follow a move that the published version lacks, and Today's button names whom to phone", async () => {
  const busy = await busySession()
  const before = await busy.request()
  await db().meeting.update({ where: { id: busy.debate }, data: { note: "请带文件" } })
  const versionId = await checked(busy.session)
  await moveOpening(busy.opening)
  accepted(await publishVersion(busy.organiser, versionId, NOW))
  expect((await busy.request()).at).toBe(before.at)
  const item = (await waitingFor(busy.organiser, NOW)).find(({ code }) => code === "car_behind_meeting")
  expect(accepted(await settleWaiting(busy.organiser, item, NOW)).toCall).toContain("贺志刚")
})

test("the record of a late change names whom to phone about a car", async () => {
  const busy = await busySession()
  const leave = busy.asked({ what: "leave", who: busy.id, scope: "event", reason: "住院", approvedBy: "主任" })
  const { changeId } = accepted(await busy.confirm(leave))
  const { record } = await db().lateChange.findUniqueOrThrow({ where: { id: changeId } })
  expect(saidBy(recordFormat.open(record), "cars.rides").at(-1)).toContain("请电话通知")
})
