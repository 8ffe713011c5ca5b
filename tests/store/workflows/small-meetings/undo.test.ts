// @module-tag long
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from "vitest"
import { undoOrRedoAction } from "@/app/(office)/events/[eventId]/history/actions"
import {
  approveMeetingNoticeAction,
  callOffMeetingAction,
  reinstateMeetingAction,
  sendMeetingNoticeAction,
  setMeetingCheckerAction,
} from "@/app/(office)/meetings/actions"
import { db, inTransaction } from "@/lib/platform/db"
import { editLayout } from "@/lib/seating/store/layout"
import { moveSeats } from "@/lib/seating/store/move"
import { taskPageData } from "@/lib/session/tasks/queries/tasks"
import { eraseByRule } from "@/lib/workflows/privacy/store/erase"
import { readPastedNames } from "@/lib/workflows/small-meetings/rules/pasted-names"
import { bodyWith } from "@/tests/store/core/directory/office"
import { freshDatabase } from "@/tests/support/database"
import { accepted, refusalOf } from "@/tests/support/small-office"
import { makeUser } from "@/tests/support/users"
import { byApi, press, send } from "../late-change/walk/ways"
import { EVERYBODY, type SentMeeting, sentMeeting, signedIn } from "./sent-meeting"

freshDatabase()

let office: SentMeeting
beforeAll(async () => {
  office = await sentMeeting()
})
beforeEach(() => office.reset())
afterAll(() => void vi.restoreAllMocks())

const callOff = async (id?: string) => press(office.admin, callOffMeetingAction, await office.seen(id))
const reinstate = async (id?: string) => send(office.admin, reinstateMeetingAction, await office.seen(id))
const state = async (id?: string) => ({ form: await office.form(id), seats: await office.seats(id) })
const calendars = async () => (await db().invitation.findMany()).map(({ cancelled }) => cancelled)
const pasted = (names: string) => ({ names, answers: { [readPastedNames(names).names[0].key]: "new" } })

/** Swaps two people by hand, so that seating by rank does not give the same chart. */
async function swapSeats(): Promise<void> {
  const { admin, eventId, meetingId, placeOf } = office
  const seats = await office.seats()
  const { id: planId } = await db().seatingPlan.findUniqueOrThrow({ where: { meetingId } })
  const move = async (name: string, to: string) => ({
    participationId: (await placeOf(name)).id,
    from: seats[name],
    to: seats[to],
    reason: null,
  })
  const moves = [await move("高峰", "沈军"), await move("沈军", "高峰")]
  accepted(await inTransaction((tx) => moveSeats(tx, admin, { eventId, planId, moves })))
}

describe("restoring a cancelled meeting", () => {
  test.each([
    ["its button", () => reinstate()],
    ["undo", () => office.turn("undo")],
  ])("by %s gives back its room, tasks and calendar entries, and tells everybody", async (_, restore) => {
    await callOff()
    expect(await office.deliver()).toEqual(EVERYBODY)
    expect(await calendars()).toEqual([true, true, true, true])
    expect((await taskPageData(office.eventId)).calledOff).not.toEqual([])
    accepted(await restore())
    expect(await office.deliver()).toEqual(EVERYBODY)
    expect(await calendars()).toEqual([false, false, false, false])
    expect((await taskPageData(office.eventId)).calledOff).toEqual([])
    await expect(office.hold({ title: "协调会" })).rejects.toThrow("room_taken")
  })

  test("is refused with the meeting that has taken the room", async () => {
    await callOff()
    await office.hold({ title: "协调会" })
    expect(await reinstate()).toMatchObject({ refusal: { code: "room_taken", by: "协调会" } })
  })

  test("gives it its number again, in whichever order meetings come back, unless a sent meeting has that", async () => {
    const { bodyId } = await bodyWith(office.admin, "常委会", "姓名,职务\n周正,主任")
    const ids: string[] = []
    for (const n of [1, 2, 3])
      ids.push(
        (await office.hold({ bodyId, personIds: [], title: `第${n}次会议`, day: `2027-03-1${n + 5}` })).meetingId,
      )
    const titles = async () =>
      (
        await db().meeting.findMany({ where: { id: { in: ids }, cancelledAt: null }, orderBy: { startsAt: "asc" } })
      ).map(({ title }) => title)
    for (const order of [
      [0, 1],
      [1, 0],
    ]) {
      await callOff(ids[0])
      await callOff(ids[1])
      expect(await titles()).toEqual(["第1次会议"])
      for (const at of order) accepted(await reinstate(ids[at]))
      expect(await titles()).toEqual(["第1次会议", "第2次会议", "第3次会议"])
    }
    await callOff(ids[1])
    await press(office.admin, sendMeetingNoticeAction, { meetingId: ids[2] })
    expect(await reinstate(ids[1])).toMatchObject({
      refusal: { code: "number_given_away", number: 2, day: "2027-03-18" },
    })
  })
})

describe("undoing an edit", () => {
  test("puts back the form and the seats of each edit, tells people, and can be redone", async () => {
    const { edit, turn, deliver, personIds, hallId } = office
    await swapSeats()
    const colleague = await makeUser("吴小满", "CLERK")
    const states = [await state()]
    for (const change of [
      { roomId: hallId, from: "14:00", to: "15:00", agenda: "听取报告\n审议预算；列席：沈军" },
      { without: [personIds[0]], chair: personIds[1], ...pasted("欧阳明华"), owners: { MATERIALS: colleague.id } },
    ]) {
      await edit(change)
      await deliver()
      states.push(await state())
    }
    for (const [button, at] of [
      ["undo", 1],
      ["undo", 0],
      ["redo", 1],
      ["redo", 2],
    ] as const) {
      accepted(await turn(button))
      expect(await state(), `${button} to ${at}`).toEqual(states[at])
      expect(await deliver()).toContain(EVERYBODY[0])
    }
  })

  test("gives a meeting its own layout back with its room", async () => {
    const { admin, eventId, meetingId, edit, turn, hallId } = office
    const plan = () => db().seatingPlan.findUniqueOrThrow({ where: { meetingId } })
    const pillar = { op: "add", key: "p", what: "pillar", name: "" }
    accepted(await editLayout(admin, { eventId, planId: (await plan()).id, edit: pillar }))
    const before = [(await plan()).layout, await state()]
    await edit({ roomId: hallId })
    expect((await plan()).layout).toBeNull()
    accepted(await turn("undo"))
    expect([(await plan()).layout, await state()]).toEqual(before)
  })

  test("brings back a person whom it had deleted, unless they have been erased", { tags: "ci" }, async () => {
    const { meetingId, eventId } = await office.hold({ day: "2027-03-10", ...pasted("欧阳明华") })
    const before = await state(meetingId)
    const { id } = await db().person.findFirstOrThrow({ where: { name: "欧阳明华" } })
    await office.edit({ without: [id] }, meetingId)
    expect(await db().person.count({ where: { id } })).toBe(0)
    accepted(await office.turn("undo", eventId))
    expect(await state(meetingId)).toEqual(before)

    await office.edit({ without: [office.personIds[1]] }, meetingId)
    await eraseByRule(office.personIds[1], [])
    expect(await db().step.count({ where: { eventId } })).toBe(0)
  })

  test("goes to the checker, and nobody is told before that", { tags: "ci" }, async () => {
    await office.edit({ from: "09:00" })
    await office.deliver()
    const checker = await signedIn(await makeUser("李秋实", "CHECKER"))
    await press(office.admin, setMeetingCheckerAction, { checkerId: checker.id })
    accepted(await office.turn("undo"))
    expect(await office.deliver()).toEqual([])
    const { id: versionId } = await db().planVersion.findFirstOrThrow({ where: { status: "PROPOSED" } })
    await press(checker, approveMeetingNoticeAction, { versionId })
    expect(await office.deliver()).toEqual(EVERYBODY)
  })

  test("is refused with the name of whoever has moved seats since, and is not found by a stranger", {
    tags: "ci",
  }, async () => {
    await office.edit({ from: "09:00" })
    await office.deliver()
    const { id } = await db().step.findFirstOrThrow({ where: { area: "small-meetings" } })
    const stranger = await signedIn(await makeUser("赵无关", "CLERK"))
    expect(refusalOf(await send(stranger, undoOrRedoAction, { eventId: office.eventId, stepId: String(id) }))).toBe(
      "no_such_event",
    )
    await swapSeats()
    expect(await office.turn("undo")).toMatchObject({ refusal: { code: "step_overtaken", name: "管理员" } })
  })
})

describe("somebody on leave", () => {
  beforeEach(async () => {
    const { token, eventId, personIds } = office
    const { id } = await byApi(token, "POST /receipts", {
      personId: personIds[1],
      eventId,
      answer: "LEAVE",
      reason: "住院",
    })
    await byApi(token, `POST /receipts/${id}/decisions`, { decision: "APPROVED", decidedBy: "李秋实" })
  })
  const seated = async () => Object.keys(await office.seats()).sort()

  test("has no seat after any edit or its undo, and has one again after returning", async () => {
    const others = ["郑怀远", "高峰", "沈军"].sort()
    await office.edit({ note: "请带材料" })
    expect(await seated()).toEqual(others)
    await office.edit({ roomId: office.hallId })
    expect(await seated()).toEqual(others)
    accepted(await office.turn("undo"))
    expect(await seated()).toEqual(others)
    const { token, eventId, personIds } = office
    await byApi(token, "POST /receipts", { personId: personIds[1], eventId, answer: "ATTEND" })
    await office.edit({ note: "" })
    expect(await seated()).toEqual([...others, "丁一"].sort())
  })
})
