// @module-tag long
import { beforeEach, expect, it } from "vitest"
import { db } from "@/lib/platform/db"
import { editLayout, startLayout } from "@/lib/seating/store/layout"
import { applyMoves } from "@/lib/seating/store/move"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { accepted, codeOf, published } from "../publishing/flow"
import { at } from "../publishing/session"
import { type LateDesk, lateDesk, later } from "./desk"

freshDatabase()

let late: LateDesk
let plan: { eventId: string; planId: string }
const stored = (id = plan.planId) => db().seatingPlan.findUniqueOrThrow({ where: { id }, include: { hall: true } })
const undo = (changeId) => undoAndReview(late.session.organiser, { eventId: plan.eventId, changeId }, later(9))

/** The opening at two tables, of which the second is number 1. */
beforeEach(async () => {
  late = await lateDesk()
  const { organiser, eventId, planId, people } = late.session
  plan = { eventId, planId }
  accepted(await startLayout(organiser, { ...plan, from: { kind: "tables", guests: 12, size: 6 } }))
  accepted(await editLayout(organiser, { ...plan, edit: { op: "number", id: "0/1", label: "1" } }))
  const seats = { 李龚: "0/0/0", 王伟: "0/0/1", 张三: "0/1/0", 赵四: "0/1/1" }
  const moves = Object.entries(seats).map(([name, to]) => ({
    participationId: people[name],
    from: null,
    to,
    reason: null,
  }))
  accepted(await applyMoves(organiser, { ...plan, moves }))
  await published(late.session)
})

it.each([
  ["has rows", true],
  ["was never drawn", false],
])("tables and their people go along to a room that %s, and come back", async (_, isDrawn) => {
  const before = { plan: await stored(), seats: await late.seats() }
  const { venueId } = await db().room.findUniqueOrThrow({ where: { id: before.plan.hall.roomId } })
  const description = { ...before.plan.hall.description, name: "多功能厅" }
  const hall = isDrawn ? { create: { name: "多功能厅", description } } : undefined
  const layouts = [{ layout: "剧院式", capacity: 100 }]
  const { id: roomId } = await db().room.create({ data: { venueId, name: "多功能厅", layouts, hall } })
  const input = late.asked({ what: "time", meetingId: late.session.opening, day: "2027-01-13", from: "08:30", roomId })
  expect((await late.desk(input)).lines.halls).toMatchObject([{ hall: "多功能厅", anew: false, seated: 4 }])
  const { changeId } = accepted(await late.confirm(input))
  expect(await stored()).toMatchObject({ hall: { roomId }, layout: { ...before.plan.layout, name: "多功能厅" } })
  expect(await late.seats()).toEqual(before.seats)
  accepted(await undo(changeId))
  expect(await stored()).toMatchObject({ hallId: before.plan.hallId, layout: before.plan.layout })
})

it.each([
  ["1桌2座", [["0/1/1"], []]],
  ["table 1 seat 2", [["0/1/1"], []]],
  ["1排2座", [[], ["0/0/1"]]],
  ["1-2", [["0/1/1"], ["0/0/1"]]],
])("the broken seat %s is closed by its id in each session's layout", async (seat, closed) => {
  const { hallId, hall } = await stored()
  const { eventId } = plan
  const times = { startsAt: at("2027-01-14", "09:00"), endsAt: at("2027-01-14", "10:00") }
  const talk = await db().meeting.create({
    data: { eventId, title: "报告", kind: "OTHER", roomId: hall.roomId, ...times },
  })
  const inRows = await db().seatingPlan.create({ data: { eventId, meetingId: talk.id, hallId } })
  const closedNow = async () => [await stored(), await stored(inRows.id)].map(({ settings }) => settings.closed ?? [])
  const { changeId } = accepted(await late.confirm(late.asked({ what: "seat", hallId, seat })))
  expect(await closedNow()).toEqual(closed)
  expect(Object.values(await late.seats()).includes("0/1/1")).toBe(closed[0].length === 0)
  accepted(await undo(changeId))
  expect(await closedNow()).toEqual([[], []])
})

it("a seat that only the room's unused layout has is unknown", async () => {
  const { hallId } = await stored()
  expect(codeOf(await late.confirm(late.asked({ what: "seat", hallId, seat: "主席台1排3座" })))).toBe("no_seat_called")
})
