// @module-tag long
import { afterEach, expect, test, vi } from "vitest"
import { homeAnswer } from "@/app/_link/home/kept-page"
import { importRosterFile } from "@/lib/cli/demo/import-files"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { eventFor } from "@/lib/core/events/queries/access"
import { meetingOverAt } from "@/lib/core/events/rules/meeting-end"
import { previewImport } from "@/lib/core/guest-list/queries/import-preview"
import { correctLeavePeriod, correctListedPeriod, recordReturn } from "@/lib/core/leave/store/periods"
import { receiptsFor } from "@/lib/core/notices/queries/receipts"
import { pastMeetings } from "@/lib/core/people/queries/listing"
import { pastEndSql } from "@/lib/core/people/queries/past-details"
import { rosterFor } from "@/lib/core/people/queries/roster"
import { BLANK_PERSON } from "@/lib/core/people/schema/fields"
import { createParticipant, updateParticipant } from "@/lib/core/people/store/edit"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { isHere } from "@/lib/core/presence/rules/is-here"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { answerFields } from "@/lib/core/presence/schema"
import { recordAbsence } from "@/lib/core/presence/store/record"
import { devicesFor } from "@/lib/day/attendance/queries/page-data"
import { toMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { appointmentInput } from "@/lib/schedule/bookings/schema"
import { createAppointment, removeAppointment } from "@/lib/schedule/bookings/store/appointments"
import { printPageData } from "@/lib/session/documents/queries/page-data"
import { stalePrints } from "@/lib/session/documents/queries/stale-prints"
import { signInDocument } from "@/lib/session/documents/rules/sign-in"
import { documentInput } from "@/lib/session/documents/schema"
import { prepare, printDocument } from "@/lib/session/documents/store/print"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { loadOwnerChoices } from "@/lib/session/tasks/queries/owners"
import { unitMembersOf } from "@/lib/session/unit-receipts/queries/units"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { loadSessionOpenings } from "@/lib/workflows/publishing/queries/openings"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { snapshotOf } from "@/lib/workflows/readiness/queries/snapshot"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { freshDatabase } from "@/tests/support/database"
import { makeChange, tryChange, undoAndReview } from "@/tests/support/late-change"
import { lodged } from "../../logistics/lodging/hotel"
import { accepted, codeOf, NOW, published } from "../publishing/flow"
import { at } from "../publishing/session"
import { atForm } from "./busy-session"
import { lateDesk } from "./desk"

freshDatabase()
afterEach(() => void vi.restoreAllMocks())

const NOON = at("2027-01-13", "12:00")
const EVENING = at("2027-01-13", "19:00")

/** The opening is over and not closed. `attends`: at the opening, at the afternoon's debate, and on the next day. */
async function sessionAtNoon() {
  const { session, idOf, seats } = await lateDesk()
  vi.spyOn(clock, "now").mockReturnValue(NOON)
  const attends = async (id: string): Promise<boolean[]> => {
    const presence = await presenceOf(session.eventId)
    const meetings = await db().meeting.findMany({
      where: { id: { in: [session.opening, session.debate] } },
      orderBy: { startsAt: "asc" },
    })
    const occasions = meetings.map(({ id: meetingId, startsAt }) => ({ meetingId, startsAt }))
    return [...occasions, at("2027-01-14", "12:00")].map((occasion) => isHere(presence, id, occasion))
  }
  return { ...session, idOf, seats, attends }
}

test("leave counts from its entry until the return, and can be dated back", async () => {
  const { eventId, organiser, idOf, attends } = await sessionAtNoon()
  const participationId = idOf("王伟")
  const fields = answerFields.parse({ answer: "LEAVE", reason: "住院" })
  const leave = { eventId, participationId, scope: WHOLE_EVENT, fields, approvedBy: "主任", needsApprover: true }
  const { presenceId: id } = accepted(await inTransaction((tx) => recordAbsence(tx, organiser, leave, NOON)))
  expect(await attends(participationId)).toEqual([true, false, false])
  accepted(await recordReturn(organiser, { eventId, id }, EVENING))
  expect(await attends(participationId)).toEqual([true, false, true])
  const correct = (from: string) =>
    correctLeavePeriod(organiser, { eventId, id, from, until: "2027-01-13T19:00" }, EVENING)
  expect(codeOf(await correct("2027-01-14T08:00"))).toBe("period_not_past")
  accepted(await correct("2027-01-13T08:00"))
  expect(await attends(participationId)).toEqual([false, false, true])
})

test("joining, leaving and losing a mandate leave the morning as it was", async () => {
  const { eventId, organiser, idOf, seats, attends } = await sessionAtNoon()
  const { id } = accepted(
    await createParticipant(organiser, { ...BLANK_PERSON, name: "钱新", category: "DEPUTY", groupId: "", eventId }),
  )
  expect(await attends(id)).toEqual([false, true, true])
  accepted(await correctListedPeriod(organiser, { eventId, id, from: "2027-01-13T08:00", until: "" }, NOON))
  expect(await attends(id)).toEqual([true, true, true])

  const seated = await seats()
  accepted(await deleteParticipants(organiser, { eventId, ids: [idOf("王伟")] }))
  expect(await attends(idOf("王伟"))).toEqual([true, false, false])
  expect(await seats()).toEqual(seated)
  expect((await rosterFor(organiser, eventId)).rows.map(({ name }) => name)).not.toContain("王伟")

  await db().mandateChange.create({
    data: { participationId: idOf("赵四"), cause: "resigned", at: NOON, basis: "决定" },
  })
  expect(await attends(idOf("赵四"))).toEqual([true, false, false])
})

test("a meeting that moves into an absence from the office finds the person on leave", async () => {
  const { organiser, debate, idOf, attends } = await sessionAtNoon()
  const { id, personId } = await db().participation.findUniqueOrThrow({ where: { id: idOf("王伟") } })
  const stay = {
    personId,
    title: "住院",
    day: "2027-01-20",
    from: "08:00",
    to: "18:00",
    absent: true,
    approvedBy: "主任",
  }
  const { id: holdId } = accepted(await createAppointment(organiser, appointmentInput.parse(stay)))
  await db().meeting.update({
    where: { id: debate },
    data: { startsAt: at("2027-01-20", "09:00"), endsAt: at("2027-01-20", "10:00") },
  })
  expect(await attends(id)).toEqual([true, false, true])
  accepted(await removeAppointment(organiser, { holdId }))
  expect(await attends(id)).toEqual([true, true, true])
})

test("somebody who has left is not offered, found or linked, until an import puts them back", async () => {
  const { eventId, organiser, idOf, attends } = await sessionAtNoon()
  const id = idOf("王伟")
  await db().participation.updateMany({ where: { id: { in: [id, idOf("赵四")] } }, data: { rank: 3 } })
  const appearances = async (): Promise<boolean[]> => {
    const { findings } = await findingStream((await eventFor(organiser, eventId)).event, db())
    const pickers = [await loadOwnerChoices(organiser, eventId), (await devicesFor(organiser, eventId, NOON)).people]
    return [
      ...pickers.map((people) => people.some((person) => person.id === id)),
      findings.some(({ code }) => code === "rank_twice"),
      (await linkTokensFor(organiser, eventId, [id])).ok,
    ]
  }
  accepted(await deleteParticipants(organiser, { eventId, ids: [id, idOf("张三")] }))
  expect(await appearances()).toEqual([false, false, false, false])

  const file = { name: "名单.csv", bytes: Buffer.from("姓名,代表团\n王伟,城关镇代表团\n李龚,城关镇代表团\n") }
  const { notes } = accepted(await previewImport(organiser, { eventId, file, answers: {} }))
  const named = (code: string) => notes.find((note) => note.code === code)?.data.names
  expect(["people_returning", "people_missing"].map(named)).toEqual([{ list: ["王伟"] }, { list: ["赵四"] }])
  accepted(await importRosterFile(organiser, eventId, file.bytes, file.name))
  expect(await appearances()).toEqual([true, true, true, true])
  expect(await attends(id)).toEqual([true, true, true])
})

test.each(["died", "resigned"])("a deputy who %s on the second day stays on the first day's sheet", async (cause) => {
  const { eventId, organiser, opening, debate, idOf } = await sessionAtNoon()
  const day = "2027-01-14"
  const now = at(day, "08:00")
  vi.spyOn(clock, "now").mockReturnValue(now)
  await db().meeting.update({ where: { id: debate }, data: { startsAt: at(day, "09:00"), endsAt: at(day, "10:00") } })
  const sheets = async (meeting: string) => {
    const ask = documentInput.parse({ kind: "sign-in", meeting })
    return signInDocument(accepted(await prepare(organiser, eventId, ask, { now, locale: "zh-CN" })).paper, meeting)
      .sheets
  }
  const first = await sheets(opening)
  const second = await sheets(debate)
  const { id: participationId, personId } = await db().participation.findUniqueOrThrow({ where: { id: idOf("王伟") } })
  if (cause === "died") await db().death.create({ data: { personId, day, ended: {} } })
  else await db().mandateChange.create({ data: { participationId, cause, at: now, basis: "决定" } })
  for (const list of [await receiptsFor(organiser, eventId, null), await unitMembersOf(eventId)])
    expect(list.map(({ name }) => name).filter((name) => ["李龚", "王伟"].includes(name))).toEqual(["李龚"])
  const fields = answerFields.parse({ answer: "LEAVE", reason: "其他" })
  const leave = { eventId, participationId, scope: WHOLE_EVENT, fields, approvedBy: "主任", needsApprover: true }
  accepted(await inTransaction((tx) => recordAbsence(tx, organiser, leave, now)))
  expect(await sheets(opening)).toEqual(first)
  expect(await sheets(debate)).not.toEqual(second)
})

test("a new post outdates a card only until its meeting is over", async () => {
  const { session, idOf } = await lateDesk()
  const { eventId, organiser, opening } = session
  const ask = documentInput.parse({ kind: "name-cards", meeting: opening, posts: "all" })
  accepted(await printDocument(organiser, eventId, ask, { now: NOW, locale: "zh-CN" }))
  accepted(await updateParticipant(organiser, { eventId, id: idOf("李龚"), patch: { post: "局长" } }))
  await published(session)
  const { event } = await eventFor(organiser, eventId)
  const outdatedAt = async (now: Date): Promise<number[]> => {
    vi.spyOn(clock, "now").mockReturnValue(now)
    return [(await stalePrints(event)).length, (await snapshotOf(event)).prints.length]
  }
  expect(await outdatedAt(NOW)).toEqual([1, 1])
  expect(await outdatedAt(NOON)).toEqual([0, 0])
})

test("the Print page opens on a meeting to come, and asks for no cards of one that has ended", async () => {
  const { session, idOf } = await lateDesk()
  const { eventId, organiser, opening, debate, planId } = session
  const ask = documentInput.parse({ kind: "name-cards", meeting: opening })
  accepted(await printDocument(organiser, eventId, ask, { now: NOW, locale: "zh-CN" }))
  await db().seatAssignment.updateMany({
    where: { planId, participationId: idOf("李龚") },
    data: { seatId: "stage/0/1" },
  })
  accepted(await updateParticipant(organiser, { eventId, id: idOf("李龚"), patch: { post: "局长" } }))
  await published(session)
  const pageAt = async (now: Date) => {
    vi.spyOn(clock, "now").mockReturnValue(now)
    const { sheet, stale } = await printPageData(organiser, eventId, "latest")
    return [sheet.meeting.id, stale.length]
  }
  expect(await pageAt(NOW)).toEqual([opening, 1])
  expect(await pageAt(NOON)).toEqual([debate, 0])
})

test.each([
  ["2027-01-14", ["12-13", "14-15"]],
  ["2027-01-15", ["12-13"]],
])("leave from the first evening and a return on %s leave the stays %j", async (day, expected) => {
  const now = vi.spyOn(clock, "now").mockReturnValue(NOW)
  const { eventId, organiser, debate, idOf, asked, usual, found, session } = await lodged(`宾馆${day.slice(8)}`)
  const endsOn = "2027-01-15"
  const participationId = idOf("王伟")
  await db().event.update({ where: { id: eventId }, data: { endsOn } })
  await db().groupBedNeed.updateMany({ where: { eventId }, data: { leavesOn: endsOn } })
  await db().meeting.update({
    where: { id: debate },
    data: { startsAt: at(endsOn, "09:00"), endsAt: at(endsOn, "10:00") },
  })
  await usual()
  await published(session)
  const [{ path }] = accepted(await linkTokensFor(organiser, eventId, [participationId]))
  const phone = async (): Promise<string> => (await homeAnswer(path, new Request(`http://localhost${path}`))).text()

  now.mockReturnValue(EVENING)
  const input = asked({ what: "leave", who: participationId, scope: "event", reason: "住院", approvedBy: "主任" })
  const { versionId } = accepted(await makeChange(organiser, input, EVENING))
  accepted(await confirmUrgent(session.checker, versionId, EVENING))
  const away = await phone()
  for (const text of ["自1月13日 19:00 起至活动结束", "您的请假已登记：自1月13日起至活动结束", "确认销假"])
    expect(away).toContain(text)

  now.mockReturnValue(at(day, "06:46"))
  const { id } = await db().presence.findFirstOrThrow({ where: { participationId, answer: "LEAVE" } })
  const dialog = await atForm(() => editPlan(recordReturn)(organiser, { eventId, id }, clock.now()))
  await dialog.agree()
  expect(dialog.asked.includes("房间安排已恢复")).toBe(expected.length > 1)
  const stays = await db().stay.findMany({ where: { participationId }, orderBy: { arrivesOn: "asc" } })
  expect(stays.map(({ arrivesOn, leavesOn }) => `${arrivesOn.slice(8)}-${leavesOn.slice(8)}`)).toEqual(expected)
  expect(await found()).toEqual([])
  expect(await phone()).not.toMatch(/请回执|您已请假|请假已登记/)
  const joins = asked({ what: "joins", name: "方晓", category: "STAFF" })
  const { lines } = await tryChange(organiser, joins, clock.now())
  expect(lines.told.count, "the return is published with the newcomer").toBe(2)
})

test.each([
  ["您的首场会议", NOW],
  ["您的下一场会议", NOON],
])("a first notice that waits says %s", async (label, now) => {
  const { eventId, organiser, idOf } = await sessionAtNoon()
  const { event } = await eventFor(organiser, eventId)
  const { snapshot: plan } = await latestPublished(db(), eventId)
  const { openingFor } = await loadSessionOpenings({ tx: db(), event, plan, now }, [idOf("王伟")])
  expect(openingFor(idOf("王伟"), true, "zh-CN").details().essentials.join()).toContain(label)
})

test.each([
  ["10:00", "10:00"],
  ["11:30", "10:30"],
])("a meeting until 10:30 that is closed at %s is over at %s, in rules and queries", async (closed, over) => {
  const { eventId, opening } = await sessionAtNoon()
  const [since, overAt, planned] = [closed, over, "10:30"].map((time) => at("2027-01-13", time))
  await db().meetingState.create({ data: { eventId, meetingId: opening, phase: "closed", since } })
  expect(meetingOverAt(toMinutes(planned), since)).toEqual(overAt)
  expect(await pastMeetings(db(), eventId, NOON)).toEqual([{ id: opening, overAt }])
  expect(await db().$queryRaw`SELECT past.at FROM ${pastEndSql(eventId, opening)} past`).toEqual([{ at: overAt }])
})

test.each(["free", "taken"])("a return seats a deputy whose former seat is %s, and moves nobody else", async (seat) => {
  const { session, idOf, asked, seats } = await lateDesk()
  const { eventId, organiser } = session
  const before = await seats()
  const [left, back] = ["06:00", "07:00"].map((time) => at("2027-01-13", time))
  const now = vi.spyOn(clock, "now").mockReturnValue(left)
  const input = asked({ what: "leave", who: idOf("王伟"), scope: "event", reason: "就医", approvedBy: "主任" })
  const { changeId } = accepted(await makeChange(organiser, input, left))
  if (seat === "taken")
    await db().seatAssignment.updateMany({ where: { participationId: idOf("赵四") }, data: { seatId: before.王伟 } })
  const others = await seats()
  expect(others.王伟).toBeUndefined()

  now.mockReturnValue(back)
  const { id } = await db().presence.findFirstOrThrow({ where: { participationId: idOf("王伟"), answer: "LEAVE" } })
  const dialog = await atForm(() => editPlan(recordReturn)(organiser, { eventId, id }, back))
  await dialog.agree()
  expect(dialog.asked).toContain(seat === "free" ? "恢复原座位" : "重新安排座位")
  expect(await seats()).toEqual({ ...others, 王伟: seat === "free" ? before.王伟 : expect.any(String) })
  expect((await undoAndReview(organiser, { eventId, changeId }, back)).ok).toBe(seat === "free")
})
