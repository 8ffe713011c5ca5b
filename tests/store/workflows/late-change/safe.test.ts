// @module-tag long
import { beforeEach, expect, it } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { db, inTransaction } from "@/lib/platform/db"
import { seatingSettings } from "@/lib/seating/schema"
import { arrangeSeats } from "@/lib/seating/store/arrange"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { changeToCheck } from "@/lib/workflows/late-change/queries/to-check"
import type { ChangeLines } from "@/lib/workflows/late-change/schema/lines"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { accepted, codeOf, published } from "../publishing/flow"
import { addPerson, at } from "../publishing/session"
import { type LateDesk, lateDesk, later, saidBy } from "./desk"

freshDatabase()

let late: LateDesk
let session: LateDesk["session"]
beforeEach(async () => {
  late = await lateDesk()
  session = late.session
})

const leave = (name: string, more: object = {}) =>
  late.asked({ what: "leave", who: late.idOf(name), scope: "event", reason: "住院", approvedBy: "李秋实", ...more })

it("proposes nobody but a substitute for another's report", async () => {
  const report = { meetingId: session.opening, position: 0, title: "政府工作报告", speaker: "赵四" }
  const { id } = await db().agendaItem.create({ data: report })
  await db().participation.update({ where: { id: late.idOf("赵四") }, data: { category: "OBSERVER" } })
  await db().meetingScope.create({
    data: { meetingId: session.opening, role: "ATTEND", kind: "CATEGORY", ref: "OBSERVER" },
  })
  const represented = await late.desk(leave("赵四", { what: "substitute", name: "周正", post: "副县长" }))
  expect(saidBy(represented.lines, "meetings.roles")).toEqual([expect.stringMatching(/赵四改为周正$/)])
  const { lines } = await late.desk(leave("赵四"))
  expect(lines.answers.find(({ by }) => by === "meetings.roles")?.lines).toMatchObject([
    { tone: "open", choice: { value: "" } },
  ])
  accepted(await late.confirm(leave("赵四")))
  expect(await db().agendaItem.findUnique({ where: { id } })).toMatchObject({ speaker: "赵四" })
})

it("does not tell the checker that somebody's unpublished removal from the list goes out with a change", async () => {
  const { eventId, organiser, checker } = session
  accepted(await deleteParticipants(organiser, { eventId, ids: [late.idOf("张三")] }))
  accepted(await late.confirm(leave("赵四")))
  expect((await changeToCheck(checker, eventId))?.besides.names).not.toContain("张三")
})

const problemsOf = (lines: Parameters<typeof saidBy>[0]) => saidBy(lines, "late-change.problems")
const unprinted = () => db().printRecord.deleteMany({ where: { eventId: session.eventId } })

/** What the preview and the checker's page say is new. */
async function carryOut(input: Parameters<LateDesk["desk"]>[0]) {
  const { lines } = await late.desk(input)
  const { changeId, versionId } = accepted(await late.confirm(input))
  const [change] = (await changeToCheck(session.checker, session.eventId))?.changes ?? []
  expect(change && problemsOf(change.record)).toEqual(problemsOf(lines))
  accepted(await confirmUrgent(session.checker, versionId ?? "", later(6)))
  return { lines, changeId }
}

it("raises no task for a card that was never printed", async () => {
  const tasks = async (name: string) => saidBy((await late.desk(leave(name))).lines, "tasks.cards").length
  await unprinted()
  expect([await tasks("李龚"), await tasks("赵四")]).toEqual([0, 0])
  const stage = documentInput.parse({ kind: "name-cards", meeting: session.opening, part: "stage" })
  accepted(await printDocument(session.organiser, session.eventId, stage, { now: later(1), locale: "zh-CN" }))
  expect([await tasks("李龚"), await tasks("赵四")]).toEqual([1, 0])
})

/** Everybody on the rostrum, by rank: 李龚 and four more. */
async function fullRostrum(): Promise<void> {
  const { eventId, people, planId, organiser } = session
  people.孙五 = await addPerson(eventId, "孙五", null, false)
  for (const [at, name] of ["李龚", "王伟", "张三", "赵四", "孙五"].entries()) {
    const data = { rank: at + 1, presidiumDuty: "主席团成员", wheelchair: false }
    await db().participation.update({ where: { id: people[name] }, data })
  }
  const settings = seatingSettings.parse({ rostrum: "presidium" })
  accepted(await inTransaction((tx) => arrangeSeats(tx, organiser, { eventId, planId, settings })))
  await published(session)
}

it("keeps the order of rank on a rostrum, unless the organiser chooses to move fewer cards, and then names what that costs", async () => {
  await fullRostrum()
  const moved = ({ seats }: ChangeLines) => seats.flatMap(({ cards }) => cards.filter(({ to }) => to)).length
  const before = await late.seats()
  const { lines: usual } = await late.desk(leave("张三"))
  expect([moved(usual) > 1, problemsOf(usual)]).toEqual([true, []])
  const { lines, changeId } = await carryOut({ ...leave("张三"), seats: { [late.session.opening]: "closeUp" } })
  expect([lines.seats[0]?.method, moved(lines)]).toEqual(["closeUp", 1])
  expect(problemsOf(lines)).toEqual([expect.stringMatching(/^第一次全体会议：主席台第 1 排有 \d 人的次序.*原因/)])
  const renamed = await carryOut(late.asked({ what: "details", who: late.idOf("李龚"), name: "李恭" }))
  for (const id of [renamed.changeId, changeId])
    accepted(await undoAndReview(session.organiser, { eventId: session.eventId, changeId: id }, later(9)))
  expect(await late.seats()).toEqual(before)
})

it("does not reshuffle the published seats for a newcomer, though no card is printed", async () => {
  const { eventId, organiser, planId, opening: meetingId } = session
  await db().meetingScope.create({ data: { meetingId, role: "ATTEND", kind: "CATEGORY", ref: "OBSERVER" } })
  // The newcomer has no unit, and so belongs in the middle of the row.
  for (const [listNumber, unit] of ["教育局", "教育局", "", "水利局", "水利局"].entries()) {
    const { id: personId } = await db().person.create({ data: { name: `列席${listNumber}`, unit } })
    await db().participation.create({ data: { eventId, personId, listNumber, category: "OBSERVER" } })
  }
  const settings = seatingSettings.parse({})
  accepted(await inTransaction((tx) => arrangeSeats(tx, organiser, { eventId, planId, settings })))
  await published(session, later(1))
  const joins = late.asked({ what: "joins", name: "丁一", category: "OBSERVER" })
  const cards = async (more: object = {}) =>
    (await late.desk({ ...joins, ...more })).lines.seats.flatMap((line) => line.cards).length
  await unprinted()
  expect(await cards({ seats: { [session.opening]: "closeUp" } })).toBeGreaterThan(1)
  expect(await cards()).toBe(1)
})

it("says at once that a way of seating, or a substitute for a deputy, cannot be published", async () => {
  await fullRostrum()
  const gap = { ...leave("张三"), seats: { [session.opening]: "leaveGap" as const } }
  expect(problemsOf((await late.desk(gap)).lines)).toContainEqual(expect.stringMatching(/^须先解决：.*空座位/))
  const represented = leave("张三", { what: "substitute", name: "周正", post: "副县长" })
  expect(codeOf(await late.confirm(represented))).toBe("deputies_attend_in_person")
  expect(codeOf(await late.confirm(gap))).toBe("not_ready")
})

const moveTo = (meetingId: string, day: string, from: string, more: object = {}) =>
  late.asked({ what: "time", meetingId, day, from, ...more })

it("warns of a plenary after the closing ceremony, as the findings do", async () => {
  const { eventId, opening } = session
  const { roomId } = await db().meeting.findUniqueOrThrow({ where: { id: opening } })
  const times = { startsAt: at("2027-01-14", "09:00"), endsAt: at("2027-01-14", "10:00") }
  await db().meeting.create({ data: { eventId, roomId, title: "闭幕大会", kind: "PLENARY", position: 2, ...times } })
  expect(problemsOf((await late.desk(moveTo(opening, "2027-01-13", "09:00"))).lines)).toEqual([])
  const { lines } = await carryOut(moveTo(opening, "2027-01-14", "15:00"))
  const warning = "第一次全体会议：安排在“闭幕大会”闭幕之后，请核对"
  expect(problemsOf(lines)).toContain(warning)
  const { event } = (await eventFor(session.organiser, eventId)) ?? expect.fail()
  const { findings } = await findingStream(event, db())
  expect(findings.map(findingWords("zh-CN", event.zone).finding)).toContain(warning)
})

it.each([
  ["seats everybody in its usual layout", "yes", 4],
  ["goes without seats", "", 0],
])("says first that a room has no seat plan, and %s", async (_, choice, seated) => {
  const { eventId, opening, debate, organiser } = session
  const { roomId } = await db().meeting.findUniqueOrThrow({ where: { id: debate } })
  const before = await late.seats()
  const answers = { [`late-change:seats ${opening}`]: choice }
  const input = { ...moveTo(opening, "2027-01-13", "08:30", { roomId }), answers }
  const { lines } = await late.desk(input)
  expect(problemsOf(lines)[0]).toMatch(/第四会议室尚无座位图/)
  expect(lines.halls).toMatchObject([{ seated }])
  const { changeId, versionId } = accepted(await late.confirm(input))
  accepted(await confirmUrgent(session.checker, versionId ?? "", later(6)))
  const { snapshot } = (await latestPublished(db(), eventId)) ?? expect.fail()
  expect(snapshot.meetings.find(({ id }) => id === opening)?.roomId).toBe(roomId)
  expect(snapshot.seating.flatMap(({ seats }) => seats)).toHaveLength(seated)
  const joins = await late.desk(late.asked({ what: "joins", name: "孙立", category: "DEPUTY" }))
  expect(joins.lines.seats, "no seat in the hall that was left").toHaveLength(Math.sign(seated))
  accepted(await undoAndReview(organiser, { eventId, changeId }, later(9)))
  expect(await late.seats()).toEqual(before)
})

const smallRoom = async () => (await db().meeting.findUniqueOrThrow({ where: { id: session.debate } })).roomId

it("takes a move back although the old seats had a fault before it", async () => {
  const { eventId, opening, organiser } = session
  await db().participation.update({ where: { id: late.idOf("王伟") }, data: { category: "PRESS" } })
  const before = await late.seats()
  const move = moveTo(opening, "2027-01-13", "08:30", { roomId: await smallRoom() })
  const answers = { [`late-change:seats ${opening}`]: "" }
  const { changeId, versionId } = accepted(await late.confirm({ ...move, answers }))
  accepted(await confirmUrgent(session.checker, versionId ?? "", later(6)))
  expect(codeOf(await undoAndReview(organiser, { eventId, changeId }, later(9)))).toBe("accepted")
  expect(await late.seats()).toEqual(before)
})

it("warns of round tables, and draws no hall for a meeting that keeps its room", async () => {
  const roomId = await smallRoom()
  await db().room.update({ where: { id: roomId }, data: { layouts: [{ layout: "圆桌", capacity: 40 }] } })
  const { lines } = await late.desk(moveTo(session.opening, "2027-01-13", "08:30", { roomId }))
  expect(problemsOf(lines)).toContainEqual(expect.stringContaining("座位图为圆桌"))
  await db().meeting.update({ where: { id: session.opening }, data: { roomId } })
  expect((await late.desk(moveTo(session.opening, "2027-01-13", "09:00"))).lines.halls).toEqual([])
})

it("warns when a move takes people off the rostrum", async () => {
  const roomId = await smallRoom()
  await db().room.update({ where: { id: roomId }, data: { layouts: [{ layout: "回形", capacity: 24 }] } })
  const onStage = await db().seatAssignment.count({
    where: { planId: session.planId, seatId: { startsWith: "stage/" } },
  })
  const { lines } = await late.desk(moveTo(session.opening, "2027-01-13", "08:30", { roomId }))
  expect(problemsOf(lines)).toContainEqual(expect.stringContaining(`比原来少 ${onStage} 人`))
})
