// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { changeRequest } from "@/lib/cars/cars/store/requests"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { leaveFields } from "@/lib/core/presence/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { appointmentInput } from "@/lib/schedule/bookings/schema"
import { createAppointment } from "@/lib/schedule/bookings/store/appointments"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { settleWaiting } from "@/lib/workflows/inbox/store"
import { recordFormat } from "@/lib/workflows/late-change/schema/record"
import { publishVersion } from "@/lib/workflows/publishing/store/publish"
import { cachedFixture } from "@/tests/support/cached-fixture"
import { freshDatabase } from "@/tests/support/database"
import { accepted, checked, NOW, published } from "../publishing/flow"
import { at } from "../publishing/session"
import { atForm, busySession } from "./busy-session"
import { saidBy } from "./desk"

freshDatabase({ forEachTest: true })
beforeEach(() => void vi.spyOn(clock, "now").mockReturnValue(NOW))
afterEach(() => void vi.restoreAllMocks())

const KEPT = "李龚 1月13日 周三 15:00 的用车保留"

/** 李龚 also has a ride that is for no meeting, on the afternoon of the first day. */
const withErrand = cachedFixture(async () => {
  const busy = await busySession()
  const { eventId, organiser, id } = busy
  const errand = { meetingId: "", day: "2027-01-13", time: "15:00", shape: "ONE_WAY", backTime: "" }
  const { requestId } = accepted(await busy.askCar(errand))
  const delegate = { kind: "delegate", eventId, participationId: id, name: "李龚" } as const
  return {
    ...busy,
    requestId,
    state: async () => (await db().carRequest.findUniqueOrThrow({ where: { id: requestId } })).state,
    undecided: async (reader = organiser) =>
      (await waitingFor(reader, NOW)).filter(({ code }) => code === "car_during_leave"),
    async approve(scope: string) {
      accepted(await askLeave(delegate, leaveFields.parse({ scope, reason: "因公" }), 1, NOW))
      const row = await db().presence.findFirstOrThrow({ where: { participationId: id, decision: "PENDING" } })
      const approval = { decision: "APPROVED", note: "" } as const
      const { asked, agree } = await atForm(() => editPlan(decidePresence)(organiser, row.id, approval, NOW))
      await agree()
      return { asked, withdraw: async () => accepted(await editPlan(withdrawLeave)(delegate, row.id, NOW)) }
    },
  }
})

test("approving leave from the whole session says that another ride is kept, and Today names it until it is decided", async () => {
  const { organiser, clerk, requestId, approve, state, undecided } = await withErrand()
  expect(await undecided()).toEqual([])
  const first = await approve("event")
  expect(first.asked).toContain(`${KEPT}：全程请假可能因公外出`)
  expect(first.asked).not.toContain("取消李龚 1月13日 周三 15:00")
  const [item] = await undecided()
  expect([item?.sentence, await state(), await undecided(clerk)]).toEqual([
    "李龚已请假，其间的用车仍保留",
    "APPROVED",
    [],
  ])
  const steps = await db().step.count()
  accepted(await settleWaiting(organiser, item, NOW))
  expect([await undecided(), await state()]).toEqual([[], "APPROVED"])
  expect(await db().step.count(), "the decision stands in the way of no undo").toBe(steps)

  const later = { requestId, at: toMinutes(at("2027-01-14", "15:00")) }
  accepted(await inTransaction((tx) => changeRequest(tx, organiser, later, NOW)))
  accepted(await settleWaiting(organiser, (await undecided())[0] ?? expect.fail("another time is asked about"), NOW))
  await first.withdraw()
  const second = await approve("event")
  expect(await undecided()).toHaveLength(1)
  await second.withdraw()
  expect(await undecided()).toEqual([])
})

test("the desk and its record say that the ride is kept, unless its line is ticked", async () => {
  const { id, requestId, asked, desk, confirm, chairedBy, state, undecided } = await withErrand()
  const leave = (scope: string, answers: object = {}) =>
    asked(
      { what: "leave", who: id, scope, reason: "因病", approvedBy: "主任" },
      { answers: { ...chairedBy("张三"), ...answers } },
    )
  const shown = async (scope: string, answers?: object) =>
    saidBy((await desk(leave(scope, answers))).lines, "cars.rides").join()
  expect(await shown("event", { [`cars:${requestId}`]: "yes" })).not.toContain(KEPT)
  expect(await shown("day:2027-01-13")).not.toContain(KEPT)
  expect(await shown("day:2027-01-13", { [`cars:${requestId}`]: "" })).toContain(KEPT)
  const { offers } = await desk(leave("day:2027-01-13"))
  expect(
    offers.flatMap(({ lines }) => lines),
    "the form offers it",
  ).toContainEqual(expect.objectContaining({ key: requestId, ticked: true }))
  const { changeId } = accepted(await confirm(leave("event")))
  const { record } = await db().lateChange.findUniqueOrThrow({ where: { id: changeId } })
  expect(saidBy(recordFormat.open(record), "cars.rides").join()).toContain(KEPT)
  expect([await state(), (await undecided()).length]).toEqual(["APPROVED", 1])
})

test("a ride that another noun has arranged is kept and named, also in leave for its day", async () => {
  const { requestId, approve, state, undecided } = await withErrand()
  await db().carRequest.update({ where: { id: requestId }, data: { originKind: "visit" } })
  await approve("morning:2027-01-13")
  expect(await undecided()).toEqual([])
  expect((await approve("day:2027-01-13")).asked).toContain(`${KEPT}：该用车随其他工作安排`)
  expect([await state(), (await undecided()).length]).toEqual(["APPROVED", 1])
})

test("leave from the session names no ride after its days, and a removal from the list is no leave", async () => {
  const { eventId, organiser, id, requestId, approve, undecided } = await withErrand()
  const removal = await atForm(() => editPlan(deleteParticipants)(organiser, { eventId, ids: [id] }))
  expect(removal.asked).toContain("取消李龚")
  expect(removal.asked).not.toContain(KEPT)
  await db().carRequest.update({ where: { id: requestId }, data: { at: at("2027-01-15", "00:30") } })
  expect((await approve("event")).asked).not.toContain("用车保留")
  expect(await undecided()).toEqual([])
})

test("a ride that an absence from the office cannot cancel is named too", async () => {
  const { organiser, personId, requestId, undecided } = await withErrand()
  const arranged = { originKind: "visit", at: at("2027-01-15", "15:00") }
  await db().carRequest.update({ where: { id: requestId }, data: arranged })
  const span = { personId, title: "住院", day: "2027-01-15", from: "08:00", endDay: "2027-01-15", to: "18:00" }
  const sick = appointmentInput.parse({ ...span, absent: true, approvedBy: "主任" })
  const { asked, agree } = await atForm(() => editPlan(createAppointment)(organiser, sick))
  expect(asked).toContain("李龚 1月15日 周五 15:00 的用车保留")
  await agree()
  expect(await undecided()).toHaveLength(1)
})

test.each(["board", "desk"])("an own ride is warned of once when its meeting is moved at the %s", async (way) => {
  const busy = await busySession()
  const early = { meetingId: "", day: "2027-01-13", time: "07:00", shape: "ONE_WAY", backTime: "" }
  const { requestId } = accepted(await busy.askCar(early))
  await db().carRequest.update({ where: { id: requestId }, data: { originKind: "link" } })
  await db().carRequest.updateMany({ where: { meetingId: busy.opening }, data: { meetingId: null, originKey: "" } })
  const warnings = async () => {
    const places = await db().participation.findMany({ where: { personId: busy.personId } })
    const stored = await db().handMessage.findMany({ where: { participationId: { in: places.map(({ id }) => id) } } })
    return stored.filter(({ words }) => JSON.stringify(words).includes("未随会议调整")).map(({ key }) => key)
  }
  const hours = { startsAt: at("2027-01-13", "09:30"), endsAt: at("2027-01-13", "11:30") }
  if (way === "board") await db().meeting.update({ where: { id: busy.opening }, data: hours })
  else {
    const moved = busy.asked({ what: "time", meetingId: busy.opening, day: "2027-01-13", from: "09:30" })
    accepted(await busy.confirm(moved, { publish: false }))
  }
  const before = await warnings()
  const versionId = await checked(busy.session)
  const { asked, agree } = await atForm(() => publishVersion(busy.organiser, versionId, NOW))
  await agree()
  const after = await warnings()
  expect([before.length, after.length, asked.includes("未随会议调整")]).toEqual([0, 1, true])
  await db().meeting.update({ where: { id: busy.debate }, data: { note: "请带文件" } })
  await published(busy.session)
  expect(await warnings()).toEqual(after)
})

test("leave does not cancel a ride whose rider has got in", async () => {
  const { request, asked, desk, confirm, id, chairedBy } = await busySession()
  const { id: requestId, rides } = await request()
  await db().stopTick.create({ data: { tripId: rides[0].tripId, requestId, leg: "OUT", kind: "PICK_UP", at: NOW } })
  const leave = asked(
    { what: "leave", who: id, scope: "event", reason: "因病", approvedBy: "主任" },
    { answers: chairedBy("王伟") },
  )
  expect.soft(JSON.stringify((await desk(leave)).lines.answers)).toContain("李龚已经出车")
  accepted(await confirm(leave))
  expect(await request()).toMatchObject({ state: "APPROVED", served: true })
})
