// @module-tag long
import { beforeEach, describe, expect, it } from "vitest"
import { db } from "@/lib/platform/db"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { loadChangeForm } from "@/lib/workflows/late-change/queries/form"
import { printChange } from "@/lib/workflows/late-change/store/papers"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { textOf } from "@/tests/support/pdf-text"
import { accepted, codeOf } from "../publishing/flow"
import { at } from "../publishing/session"
import { namesConcernedBy } from "./concerned"
import { type LateDesk, lateDesk, later, saidBy } from "./desk"

freshDatabase()

let late: LateDesk
beforeEach(async () => {
  late = await lateDesk()
})

const meeting = (id: string) =>
  db().meeting.findUniqueOrThrow({ where: { id }, select: { startsAt: true, endsAt: true, roomId: true } })
const undo = (changeId: string) =>
  undoAndReview(late.session.organiser, { eventId: late.session.eventId, changeId }, later(9))
const hallOf = async () => (await db().seatingPlan.findUniqueOrThrow({ where: { id: late.session.planId } })).hallId

/** Another room with a hall of so many rows. */
async function otherHall(rows: number, stage = 5): Promise<string> {
  const { venueId } = await db().room.findFirstOrThrow({
    where: { name: "大礼堂", meetings: { some: { eventId: late.session.eventId } } },
  })
  const layouts = [{ layout: "剧院式", capacity: 100 }]
  const room = await db().room.create({ data: { venueId, name: "多功能厅", layouts } })
  const numbering = { scheme: "left-to-right" }
  const section = {
    name: "池座",
    rows: Array.from({ length: rows }, (_, row) => ({ label: `${row + 1}`, blocks: [6] })),
  }
  const description = {
    name: "多功能厅",
    stage: { name: "主席台", rows: [{ label: "1", blocks: [stage] }], numbering },
    sections: [{ ...section, numbering, doors: [] }],
  }
  await db().hall.create({ data: { roomId: room.id, name: "多功能厅", description } })
  return room.id
}

describe("another name or post", () => {
  it("prints the card again, changes every list, and can be taken back", async () => {
    const input = late.asked({ what: "details", who: late.idOf("王伟"), name: "王玮", post: "副镇长" })
    const { lines } = await late.desk(input)
    expect(lines.seats).toMatchObject([{ method: "print", cards: [{ name: "王玮", from: { seatId: "0/0/1" } }] }])
    expect(lines.told.names, "only whoever has the cards").toEqual(["周海燕"])
    const { changeId } = accepted(await late.confirm(input))
    expect(await late.seats()).toMatchObject({ 王玮: "0/0/1" })
    expect(await db().task.count({ where: { title: { startsWith: "调整桌牌" } } })).toBe(1)
    accepted(await undo(changeId))
    expect(await late.seats()).toMatchObject({ 王伟: "0/0/1" })
  })
})

describe("a broken seat", () => {
  it("is closed, whoever had it sits elsewhere, and both can be taken back", async () => {
    const input = late.asked({ what: "seat", hallId: await hallOf(), seat: "1排1座" })
    const { lines, subject } = await late.desk(input)
    expect(subject.name).toBe("大礼堂 1排1座")
    const before = await late.seats()
    const [broken] = Object.entries(before).filter(([, seatId]) => seatId === subject.id)
    expect(lines.seats[0]?.cards.map(({ name }) => name)).toEqual(broken ? [broken[0]] : [])
    const { changeId } = accepted(await late.confirm(input))
    expect(Object.values(await late.seats())).not.toContain(subject.id)
    const { settings } = await db().seatingPlan.findUniqueOrThrow({ where: { id: late.session.planId } })
    expect(settings).toMatchObject({ closed: [subject.id] })
    accepted(await undo(changeId))
    expect(await late.seats()).toEqual(before)
  })
  it("is unknown when the hall has no such seat", async () => {
    const input = late.asked({ what: "seat", hallId: await hallOf(), seat: "99排1座" })
    expect(codeOf(await late.confirm(input))).toBe("no_seat_called")
  })
})

describe("a meeting at another time", () => {
  it("moves with everybody told, and back", async () => {
    const { opening, checker, eventId } = late.session
    const before = await meeting(opening)
    const input = late.asked({ what: "time", meetingId: opening, day: "2027-01-13", from: "09:00" })
    const { lines } = await late.desk(input)
    expect(lines).toMatchObject({ places: [{ title: "第一次全体会议" }], halls: [], told: { count: 4 } })
    const { changeId, versionId } = accepted(await late.confirm(input))
    expect(await meeting(opening)).toMatchObject({
      startsAt: at("2027-01-13", "09:00"),
      endsAt: at("2027-01-13", "11:00"),
    })
    accepted(await confirmUrgent(checker, versionId ?? "", later(6)))
    const told = (await namesConcernedBy({ eventId, number: 2 })).length
    expect(told).toBe(4)
    accepted(await undo(changeId))
    expect(await meeting(opening)).toEqual(before)
  })
  it("counts beforehand the deadlines that move, also those of the whole event", async () => {
    const { opening, eventId } = late.session
    await db().task.deleteMany({ where: { eventId } })
    const task = { eventId, kind: "OTHER", meetingId: opening, dueAt: at("2027-01-12", "17:30") }
    await db().task.createMany({
      data: [
        { ...task, title: "取钥匙", leadDays: 1 },
        { ...task, title: "试音", leadMinutes: 15 * 60 },
        { ...task, title: "送审" },
        {
          ...task,
          title: "汇总",
          meetingId: null,
          stage: "during",
          leadMinutes: 180,
          dueAt: at("2027-01-13", "11:30"),
        },
        { ...task, title: "订车", meetingId: null },
      ],
    })
    const input = late.asked({ what: "time", meetingId: opening, day: "2027-01-13", from: "09:00" })
    expect(saidBy((await late.desk(input)).lines, "tasks.deadlines")).toEqual(["2 项任务的期限随会议时间调整"])
    accepted(await late.confirm(input))
    const moved = await db().task.findMany({ where: { eventId, revision: { gt: 0 } } })
    expect(moved.map(({ title }) => title).sort()).toEqual(["汇总", "试音"])
  })
  it("says what it would collide with", async () => {
    const input = late.asked({ what: "time", meetingId: late.session.opening, day: "2027-01-13", from: "14:00" })
    expect(saidBy((await late.desk(input)).lines, "late-change.problems")).toContainEqual(
      expect.stringMatching(/^须先解决：.*代表团审议.*请改选时间/),
    )
  })
  it("names another room when the chosen one is too small", async () => {
    const roomId = await otherHall(2)
    await db().room.update({ where: { id: roomId }, data: { layouts: [{ layout: "剧院式", capacity: 1 }] } })
    const input = late.asked({ what: "time", meetingId: late.session.debate, day: "2027-01-13", from: "14:30", roomId })
    expect(saidBy((await late.desk(input)).lines, "late-change.problems")).toEqual([
      expect.stringMatching(/^须先解决：.*多功能厅.*可改为/),
    ])
  })
})

describe("a meeting in another hall", () => {
  it.each([
    ["keeps its seats where they exist there too", 2, false],
    ["is seated anew where they do not", 1, true],
  ] as const)("%s", async (_, rows, anew) => {
    const roomId = await otherHall(rows)
    const before = { seats: await late.seats(), hall: await hallOf() }
    const input = late.asked({
      what: "time",
      meetingId: late.session.opening,
      day: "2027-01-13",
      from: "08:30",
      roomId,
    })
    const { lines } = await late.desk(input)
    expect(lines.halls).toMatchObject([{ hall: "多功能厅", anew, seated: 4, unseated: 0 }])
    const { changeId } = accepted(await late.confirm(input))
    expect(await hallOf()).not.toBe(before.hall)
    const seats = await late.seats()
    expect(Object.keys(seats).sort()).toEqual(Object.keys(before.seats).sort())
    if (!anew) expect(seats).toEqual(before.seats)
    accepted(await undo(changeId))
    expect({ seats: await late.seats(), hall: await hallOf() }).toEqual(before)
  })
  it("is not put back over somebody's later work", async () => {
    const roomId = await otherHall(2)
    const input = late.asked({
      what: "time",
      meetingId: late.session.opening,
      day: "2027-01-13",
      from: "08:30",
      roomId,
    })
    const { changeId } = accepted(await late.confirm(input))
    await db().seatAssignment.updateMany({ where: { participationId: late.idOf("赵四") }, data: { seatId: "0/1/4" } })
    await db().seatingPlan.update({ where: { id: late.session.planId }, data: { revision: { increment: 1 } } })
    expect(codeOf(await undo(changeId))).toBe("plan_changed_meanwhile")
    expect((await meeting(late.session.opening)).roomId, "nothing is half undone").toBe(roomId)
  })
})

describe("a lost room", () => {
  const lost = async (more: object = {}) =>
    late.asked(
      { what: "hall", roomId: (await meeting(late.session.opening)).roomId, scope: "morning:2027-01-13" },
      more,
    )

  it("moves its meetings with their seats, keeps others out, and gives it all back", async () => {
    const roomId = await otherHall(2)
    const before = { seats: await late.seats(), hall: await hallOf(), place: await meeting(late.session.opening) }
    const input = await lost()
    const { lines } = await late.desk(input)
    expect(lines.places).toMatchObject([{ title: "第一次全体会议", is: { roomId }, why: [{ key: "why.room_lost" }] }])
    expect(lines.halls).toMatchObject([{ hall: "多功能厅", anew: false, seated: 4 }])
    const { changeId } = accepted(await late.confirm(input))
    expect((await meeting(late.session.opening)).roomId).toBe(roomId)
    const closures = () => db().occupancy.count({ where: { cause: "CLOSURE", subjectId: before.place.roomId ?? "" } })
    expect(await closures()).toBe(1)
    accepted(await undo(changeId))
    expect({ seats: await late.seats(), hall: await hallOf(), place: await meeting(late.session.opening) }).toEqual(
      before,
    )
    expect(await closures()).toBe(0)
  })

  it("can rather keep the room, at another time", async () => {
    await otherHall(2)
    const { lines } = await late.desk(await lost({ prefer: "room" }))
    expect(lines.places[0]?.is.roomId).toBe(lines.places[0]?.was.roomId)
  })

  it("says who has no seat where the new room has no drawn hall and gets none", async () => {
    const { lines } = await late.desk(await lost({ answers: { [`late-change:seats ${late.session.opening}`]: "" } }))
    expect(lines.halls).toMatchObject([{ hall: "", unseated: 4 }])
  })
})

it("prints the pages that a change has outdated as one PDF, and no others", { tags: "ci" }, async () => {
  const { organiser, eventId, checker, opening } = late.session
  const when = { now: later(8), locale: "zh-CN" as const }
  const pagesOf = async ({ bytes }: { bytes: Buffer }) =>
    (await textOf(bytes)).map(({ boxes }) => boxes.map(({ text }) => text).join(""))
  const signIn = documentInput.parse({ kind: "sign-in", meeting: opening })
  const whole = await pagesOf(accepted(await printDocument(organiser, eventId, signIn, when)))
  const input = late.asked({
    what: "leave",
    who: late.idOf("王伟"),
    scope: "event",
    reason: "住院",
    approvedBy: "李秋实",
  })
  const { changeId } = accepted(await late.confirm(input))
  const printed = accepted(await printChange(organiser, { eventId, changeId }, when))
  expect(printed.fileName).toBe("临时变动办理单：王伟 请假.pdf")
  const pages = await pagesOf(printed)
  expect(pages[0]).not.toContain("住院")
  expect(pages[0]).toMatch(/李秋实.*第一次全体会议.*王伟/)
  expect(pages[0]).toContain("有变动的页")
  expect(whole.length).toBeGreaterThan(1)
  expect(pages.slice(1)).toEqual([expect.stringMatching(/第一次全体会议签到表.*王伟/)])
  expect(codeOf(await printChange(checker, { eventId, changeId }, when))).toBe("no_such_event")
})

it("prints no second card for those who only move, and counts their cards as up to date", async () => {
  const { organiser, eventId, checker, opening } = late.session
  const when = { now: later(8), locale: "zh-CN" as const }
  const cards = (more: object) =>
    printDocument(organiser, eventId, documentInput.parse({ kind: "name-cards", meeting: opening, ...more }), when)
  accepted(await cards({}))
  const input = late.asked({ what: "seat", hallId: await hallOf(), seat: "1排2座" })
  const { changeId, versionId } = accepted(await late.confirm(input))
  accepted(await confirmUrgent(checker, versionId ?? "", later(6)))
  const { bytes } = accepted(await printChange(organiser, { eventId, changeId }, { ...when, now: later(9) }))
  const pages = (await textOf(bytes)).map(({ boxes }) => boxes.map(({ text }) => text).join(""))
  expect(pages.slice(1)).toEqual([expect.stringMatching(/换牌单.*王伟/)])
  expect(codeOf(await cards({ only: "changed" }))).toBe("nothing_changed")
})

it("a meeting can be moved to a room that the session does not use", async () => {
  const { eventId, organiser } = late.session
  const { venueId, layouts } = await db().room.findFirstOrThrow()
  const { id } = await db().room.create({ data: { venueId, name: "第三会议室", layouts } })
  const { places } = await loadChangeForm(organiser, eventId, {}, later(1))
  expect([places.rooms, places.allRooms].map((rooms) => rooms.some((room) => room.id === id))).toEqual([false, true])
})
