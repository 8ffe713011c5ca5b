// @module-tag long
import { afterEach, expect, test, vi } from "vitest"
import { GET as calendar } from "@/app/p/[link]/calendar.ics/route"
import { GET as sheet } from "@/app/p/[link]/tasks/route"
import { GET as workCalendar } from "@/app/p/[link]/tasks.ics/route"
import { moveMeetingInput } from "@/lib/core/meetings/schema"
import { giveUp } from "@/lib/core/notices/store/settle"
import { Prisma } from "@/lib/generated/prisma/client"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { loadOwnRota } from "@/lib/session/shifts/queries/own"
import { fillProposalFor, rotaFor } from "@/lib/session/shifts/queries/page"
import { listConflicts, shiftStamp } from "@/lib/session/shifts/rules/conflicts"
import { markAway } from "@/lib/session/shifts/store/away"
import { addHelpers, removeHelper, saveHelperContact } from "@/lib/session/shifts/store/helpers"
import { addHolder, adoptFill, removeHolder } from "@/lib/session/shifts/store/holders"
import { writeToHelpers } from "@/lib/session/shifts/store/message"
import { allowSignUp, deleteShift, saveShift } from "@/lib/session/shifts/store/shifts"
import { confirmShifts, giveBackShift, takeShift } from "@/lib/session/shifts/store/sign-up"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { accepted, codeOf, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { moveMeeting } from "@/tests/support/move-meeting"
import { readHome } from "@/tests/support/read-home"
import { remindOfShifts } from "@/tests/support/reminders"
import { expectWayBack, newestStep, notedRows, turnStep } from "@/tests/support/row-steps"
import { takeMails, withHelpers } from "./stage"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

const open = async (route, link: string) =>
  (await route(new Request(`http://localhost/p/${link}`), { params: Promise.resolve({ link }) })).text()
const stampOf = async (helper) => shiftStamp((await loadOwnRota(helper, NOW)).shifts)
const confirmAll = async (helper, seen?: string) =>
  codeOf(
    await confirmShifts(helper, { eventId: helper.eventId, shiftId: null, seen: seen ?? (await stampOf(helper)) }, NOW),
  )

async function moveDebate({ organiser, eventId, debate }, from: string, to: string) {
  const { revision, roomId } = await db().meeting.findUniqueOrThrow({ where: { id: debate } })
  const hours = { from: toMinutes(at("2027-01-13", from)), to: toMinutes(at("2027-01-13", to)) }
  const input = moveMeetingInput.parse({ eventId, meetingId: debate, revision, roomId, ...hours })
  accepted(await editPlan(moveMeeting)(organiser, input))
}

test("two helpers share a desk, hear nothing before the rota is sent, and then only of their own changes", async () => {
  const { addShift, put, send, linkOf, holders } = await withHelpers()
  const desk = await addShift("签到台", "07:30-10:00", ["何苗", "苏波"], {
    place: "大厅",
    instructions: "钥匙在门卫处",
  })
  const door = await addShift("门岗", "08:00-10:00")
  expect([codeOf(await put(desk, "郭勇")), codeOf(await put(desk, "何苗"))]).toEqual(["shift_full", "shift_has_person"])
  expect(await takeMails()).toEqual({})
  expect(await open(sheet, await linkOf("何苗"))).not.toContain("签到台")
  await send()
  await send()
  const line = expect.stringMatching(/签到台：1月13日.*07:30–10:00，大厅。钥匙在门卫处/)
  expect(await takeMails()).toEqual({ 何苗: line, 苏波: line })
  expect(await open(sheet, await linkOf("何苗"))).toMatch(/签到台.*07:30–10:00.*同班：苏波.*钥匙在门卫处/)
  expect(await open(workCalendar, await linkOf("何苗"))).toMatch(/DTSTART:20270112T233000Z.*SUMMARY:班次：签到台/s)
  accepted(await put(door, "苏波", desk))
  expect(await takeMails()).toEqual({ 苏波: expect.stringMatching(/门岗：.*取消：签到台/s) })
  expect([await holders(desk), await holders(door)]).toEqual([["何苗"], ["苏波"]])
})

test("a shift moves when its meeting is published, and has to be confirmed again", async () => {
  const stage = await withHelpers()
  const { addShift, send, as, holders, debate, session, page } = stage
  const usher = await addShift("引导", "14:00-17:00", ["何苗"], { meetingId: debate })
  await send()
  await moveDebate(stage, "15:00", "17:30")
  expect((await takeMails()).何苗).toMatch(/14:30–17:30（原.*14:00–17:00），.*第四会议室/)
  await published(session)
  const helper = await as("何苗")
  const oldPage = await stampOf(helper)
  expect(await confirmAll(helper)).toBe("accepted")
  await moveDebate(stage, "16:00", "18:00")
  expect([await takeMails(), await holders(usher), await stampOf(helper)]).toEqual([{}, ["何苗✓"], oldPage])
  expect(await page()).toMatchObject({
    facts: { shifts: [{ from: toMinutes(at("2027-01-13", "15:30")) }] },
    unpublished: [{ from: toMinutes(at("2027-01-13", "14:30")) }],
  })
  await published(session)
  expect((await takeMails()).何苗).toMatch(/15:30–18:00（原.*14:30–17:30）/)
  expect([await confirmAll(helper, oldPage), await holders(usher)]).toEqual(["shift_changed", ["何苗"]])
})

test("speaking, another shift and duty are conflicts, which Today names with open and unconfirmed places", async () => {
  const { addShift, send, as, page, ids, eventId, organiser, clerk } = await withHelpers()
  await addShift("签到台", "08:00-09:00", ["李龚", "何苗"])
  await addShift("门岗", "08:30-09:30", ["何苗"])
  await addShift("收尾", "18:00-19:00", ["苏波", "郭勇"])
  const duty = { startsAt: at("2027-01-13", "18:30"), endsAt: at("2027-01-13", "22:00"), plannedAs: "workday" }
  await db().dutyShift.create({ data: { eventId, role: "staff", holderId: ids.苏波, ...duty } })
  const { facts, people } = await page()
  const found = listConflicts(facts, toMinutes(NOW)).map(
    ({ shift, holderId, cause }) => `${shift.post} ${people.find(({ id }) => id === holderId).name} ${cause.kind}`,
  )
  expect(found.sort()).toEqual(["收尾 苏波 duty", "签到台 何苗 shift", "签到台 李龚 speaking", "门岗 何苗 shift"])
  const today = async (user) =>
    (await waitingFor(user, NOW))
      .filter(({ marks }) => marks === "shifts")
      .map(({ sentence }) => sentence)
      .sort()
  expect(await today(organiser)).toEqual(["3 人的班次有冲突", "排班尚未发出", "班次尚缺 1 人次"])
  await send()
  await confirmAll(await as("何苗"))
  expect(await today(organiser)).toContain("3 人尚未确认班次")
  expect(await today(clerk)).toEqual([])
})

test("somebody falls ill: their places open, and the gaps are filled without them", async () => {
  const { addShift, send, holders, ids, eventId, organiser } = await withHelpers()
  const [early, late] = [
    await addShift("签到台", "08:00-10:00", ["何苗", "苏波"]),
    await addShift("收尾", "18:00-19:00", ["何苗", "郭勇"]),
  ]
  await send()
  await takeMails()
  const stale = accepted(await fillProposalFor(organiser, { eventId }, NOW))
  const away = { eventId, participationId: ids.何苗, from: "2027-01-13T00:00", to: "2027-01-13T12:00" }
  expect(accepted(await markAway(organiser, away, NOW)).count).toBe(1)
  expect(codeOf(await adoptFill(organiser, { eventId, seen: stale.seen }, NOW))).toBe("changed_meanwhile")
  const { seen } = accepted(await fillProposalFor(organiser, { eventId }, NOW))
  accepted(await adoptFill(organiser, { eventId, seen }, NOW))
  expect([await holders(early), await holders(late)]).toEqual([
    ["苏波", "郭勇"],
    ["何苗", "郭勇"],
  ])
  expect(await takeMails()).toEqual({
    何苗: expect.stringContaining("取消：签到台"),
    郭勇: expect.stringContaining("签到台："),
  })
})

test("the tasks that are due while somebody is away go to the backup or to nobody, and the others stay", async () => {
  const { ids, eventId, organiser } = await withHelpers()
  const task = (title: string, time: string, more = {}) => ({
    eventId,
    kind: "OTHER",
    title,
    ownerId: ids.何苗,
    dueAt: at("2027-01-13", time),
    ...more,
  })
  await db().task.createMany({
    data: [task("开门", "08:00"), task("取钱箱", "09:00", { backupId: ids.苏波 }), task("锁门", "18:00")],
  })
  const away = { eventId, participationId: ids.何苗, from: "2027-01-13T00:00", to: "2027-01-13T12:00" }
  accepted(await editPlan(markAway)(organiser, away, NOW))
  const tasks = await db().task.findMany({ where: { kind: "OTHER" }, orderBy: { dueAt: "asc" } })
  expect(tasks.map(({ ownerId }) => ownerId)).toEqual([null, ids.苏波, ids.何苗])
})

test("an invitation names the shift that comes before the first session", async () => {
  const { addShift, send, session } = await withHelpers()
  await addShift("布置会场", "07:00-08:00", ["张三"])
  await send()
  await published(session)
  const mails = await db().outboxMessage.findMany({ where: { kind: "notice" } })
  expect(
    mails.filter(({ payload }) => payload.text.includes("您的班次：布置会场")).map(({ payload }) => payload.name),
  ).toEqual(["张三"])
})

test("of three who take the last place at once, one gets it, and can give it back until shortly before", {
  tags: "ci",
}, async () => {
  const { addShift, send, as, holders, eventId, organiser } = await withHelpers()
  const shiftId = await addShift("签到台", "08:00-10:00", [], { needed: 1 })
  const other = await addShift("门岗", "09:00-11:00")
  await send()
  const helpers = [await as("何苗"), await as("苏波"), await as("郭勇")]
  const input = { eventId, shiftId }
  expect(codeOf(await takeShift(helpers[0], input, NOW))).toBe("sign_up_closed")
  accepted(await allowSignUp(organiser, { eventId, allowsSignUp: true }, NOW))
  expect(Object.keys(await takeMails())).toHaveLength(3)
  expect(codeOf(await takeShift(await as("王伟"), input, NOW))).toBe("no_such_shift")
  const codes = (await Promise.all(helpers.map((helper) => takeShift(helper, input, NOW)))).map(codeOf)
  expect(codes.toSorted()).toEqual(["accepted", "shift_just_taken", "shift_just_taken"])
  const winner = helpers[codes.indexOf("accepted")]
  expect([await holders(shiftId), await takeMails()]).toEqual([[`${winner.name}✓`], {}])
  expect(codeOf(await takeShift(winner, { eventId, shiftId: other }, NOW))).toBe("shift_clashes")
  expect(codeOf(await giveBackShift(winner, input, at("2027-01-13", "07:00")))).toBe("shift_too_close")
  accepted(await giveBackShift(winner, input, NOW))
  expect(await holders(shiftId)).toEqual([])
})

test("an attendee reads shifts and tasks among their sessions, and has the shifts in their calendar", async () => {
  const { addShift, send, linkOf, session, eventId, ids } = await withHelpers()
  await db().task.create({
    data: { eventId, kind: "OTHER", title: "还钥匙", ownerId: ids.王伟, dueAt: at("2027-01-13", "13:00") },
  })
  await published(session)
  await addShift("收文件", "11:00-12:00", ["王伟", "何苗"], { place: "大厅" })
  await send()
  const link = await linkOf("王伟")
  expect(await readHome(`/p/${link}`)).toMatch(
    /第一次全体会议.*您的班次：收文件.*同班：何苗.*confirm-shifts.*您的任务：还钥匙.*代表团审议/s,
  )
  expect(await open(calendar, link)).toContain("SUMMARY:班次：收文件")
})

test("whoever has not confirmed is reminded once, on the day before, and not on the day on which they were told", async () => {
  const { addShift, send, as, eventId, organiser, ids } = await withHelpers()
  await addShift("签到台", "08:00-10:00", ["何苗", "苏波"])
  const shiftId = await addShift("收尾", "18:00-19:00", ["苏波"])
  await send()
  await confirmAll(await as("何苗"))
  accepted(await addHolder(organiser, { eventId, shiftId, personId: ids.郭勇 }, at("2027-01-12", "09:00")))
  await takeMails()
  expect(await remindOfShifts(at("2027-01-11", "10:00"))).toBe(0)
  await remindOfShifts(at("2027-01-12", "10:00"))
  expect(await takeMails()).toEqual({ 苏波: expect.stringContaining("2 个班次尚未确认") })
  expect(await remindOfShifts(at("2027-01-12", "15:00"))).toBe(0)
  await remindOfShifts(at("2027-01-13", "10:00"))
  expect(Object.keys(await takeMails())).toEqual(["郭勇"])
})

test("the reminder of a shift that is taken away is withdrawn, also from its reader's second channel", async () => {
  const { addShift, send, eventId, organiser, ids } = await withHelpers()
  const shiftId = await addShift("签到台", "08:00-10:00", ["苏波"])
  await send()
  const now = at("2027-01-12", "10:00")
  await remindOfShifts(now)
  const where = { round: { startsWith: "shifts:remind:" }, failedAt: null }
  await db().outboxMessage.updateMany({ where, data: { fallback: ["sms"] } })
  await giveUp(Prisma.sql`round LIKE 'shifts:remind:%'`, "refused", now)
  expect(await db().outboxMessage.count({ where })).toBe(1)
  accepted(await removeHolder(organiser, { eventId, shiftId, participationId: ids.苏波 }, now))
  expect(await db().outboxMessage.count({ where })).toBe(0)
})

test("the organiser writes to all helpers, or to those who have not confirmed, and a double press sends once", async () => {
  const { addShift, send, as, eventId, organiser } = await withHelpers()
  await addShift("签到台", "08:00-10:00", ["何苗", "苏波"])
  await send()
  await confirmAll(await as("何苗"))
  await takeMails()
  const write = (text: string, onlyUnconfirmed = false) =>
    writeToHelpers(organiser, { eventId, text, onlyUnconfirmed }, NOW)
  accepted(await write("请走侧门"))
  accepted(await write("请走侧门"))
  expect(Object.values(await takeMails()).map((text) => text.split("请走侧门").length - 1)).toEqual([1, 1, 1])
  accepted(await write("请确认", true))
  expect(Object.keys(await takeMails())).toEqual(["苏波"])
})

test("every change of the rota can be undone and made again", async () => {
  const { addShift, put, form, ids, eventId, organiser, debate } = await withHelpers()
  const shiftId = await addShift("签到台", "08:00-10:00", ["何苗"])
  const helper = { eventId, participationId: ids.苏波 }
  await expectWayBack(
    organiser,
    [
      () => saveShift(organiser, form("门岗", "08:00-14:00", { splitMinutes: 120 }), NOW),
      () => put(shiftId, "苏波"),
      () => saveShift(organiser, form("引导", "14:00-17:00", { shiftId, meetingId: debate }), NOW),
      () => markAway(organiser, { ...helper, from: "2027-01-13T00:00", to: "2027-01-14T00:00" }, NOW),
      () => removeHelper(organiser, helper, NOW),
      () => deleteShift(organiser, { eventId, shiftId }, NOW),
    ],
    () => notedRows(),
  )
})

test("an undo tells the helper, and does not overfill a shift", async () => {
  const { addShift, send, as, holders, ids, eventId, organiser } = await withHelpers()
  const shiftId = await addShift("签到台", "08:00-10:00", ["何苗"], { needed: 1 })
  await send()
  accepted(await allowSignUp(organiser, { eventId, allowsSignUp: true }, NOW))
  accepted(await removeHolder(organiser, { eventId, shiftId, participationId: ids.何苗 }, NOW))
  const step = await newestStep()
  const helper = await as("苏波")
  accepted(await takeShift(helper, { eventId, shiftId }, NOW))
  expect(codeOf(await turnStep(organiser, step))).toBe("shift_full")
  accepted(await giveBackShift(helper, { eventId, shiftId }, NOW))
  await takeMails()
  accepted(await turnStep(organiser, step))
  expect([await holders(shiftId), Object.keys(await takeMails())]).toEqual([["何苗"], ["何苗"]])
})

test("pasted helpers are the people whom the event has, and only their own details can be corrected", {
  tags: "ci",
}, async () => {
  const { page, ids, eventId, organiser } = await withHelpers()
  const paste = (lines: string) => addHelpers(organiser, { eventId, personIds: [], lines }, NOW)
  expect(accepted(await paste("何苗 13900001111\n王伟\n林木\n林木")).count).toBe(2)
  expect(codeOf(await paste("江河\n王伟 wang@example.org"))).toBe("helper_details_elsewhere")
  const contact = { eventId, email: "new@example.org", phone: "" }
  accepted(await saveHelperContact(organiser, { ...contact, participationId: ids.苏波 }, NOW))
  const { people, facts } = await page()
  expect(facts.helperIds).toContain(ids.王伟)
  expect(people.map(({ name }) => name).sort()).toEqual(["何苗", "林木", "王伟", "苏波", "郭勇"])
  expect(people.find(({ name }) => name === "何苗")).toMatchObject({ email: "he@example.org", phone: "13900001111" })
  expect(people.find(({ name }) => name === "苏波").email).toBe("new@example.org")
})

test("another event's shifts, people and meetings read as not found", { tags: "ci" }, async () => {
  const { addShift, form, eventId, organiser, outsider } = await withHelpers()
  const shiftId = await addShift("签到台", "08:00-10:00")
  const other = await smallSession("2")
  const outcomes = [
    await addHolder(organiser, { eventId, shiftId, personId: other.people.王伟, fromShiftId: null }, NOW),
    await saveShift(organiser, form("门岗", "08:00-09:00", { meetingId: other.debate }), NOW),
    await deleteShift(other.organiser, { eventId: other.eventId, shiftId }, NOW),
    await removeHelper(organiser, { eventId, participationId: other.people.王伟 }, NOW),
  ]
  expect(outcomes.map(codeOf)).toEqual(["no_such_person", "no_such_meeting", "no_such_shift", "no_such_person"])
  expect(await rotaFor(outsider, eventId, NOW)).toBeNull()
})
