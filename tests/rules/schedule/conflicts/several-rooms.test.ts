import { expect, test } from "vitest"
import { movedMeetings } from "@/lib/core/meetings/rules/moved"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { overlaps } from "@/lib/kernel/interval"
import { problemOf } from "@/lib/schedule/arrangement/rules/from-plan/problem"
import { withoutRoom } from "@/lib/schedule/arrangement/rules/without-room"
import { solvingMoves } from "@/lib/schedule/conflicts/rules/alternatives"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { planWith } from "@/lib/schedule/conflicts/rules/move-effect"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { at, meeting, planOf, room } from "./plans"
import { generator } from "./random-plan"

const rooms = [..."ABCDE"].map((id) => room(id, { capacity: 2, layouts: [{ layout: "", capacity: 2 }] }))
const settings = { meals: [] }

test("sessions clash once in each room that they share, and every suggested move frees the moved one's rooms", () => {
  let offered = 0
  for (let seed = 1; seed <= 30; seed += 1) {
    const next = generator(seed)
    const meetings = Array.from({ length: 6 }, (_, i) => {
      const from = at("09:00") + 30 * next(10)
      const otherRoomIds = rooms.filter(() => next(4) === 0).map(({ id }) => id)
      return { ...meeting(`m${i}`, "", rooms[next(5)].id, "pqrstu"[i], { otherRoomIds }), from, to: from + 60 }
    })
    const prepared = prepare(planOf(meetings, { rooms, settings }))
    const expected = meetings.flatMap((a, i) =>
      meetings.slice(i + 1).flatMap((b) =>
        overlaps(a, b)
          ? roomIdsOf(a)
              .filter((id) => roomIdsOf(b).includes(id))
              .map((id) => [a.id, b.id, id].join())
          : [],
      ),
    )
    const found = findConflicts(prepared.plan, prepared, false)
    expect(found.map(({ a, b, roomId }) => [...[a, b].sort(), roomId].join()).sort()).toEqual(expected.sort())
    expect(new Set(found.map(({ id }) => id)).size).toBe(found.length)
    for (const offer of found.flatMap((finding) => solvingMoves(finding, prepared))) {
      const { from, to } = meetings.find(({ id }) => id === offer.meetingId)
      const time = offer.kind === "room" ? { from: from + offer.wait, to: to + offer.wait } : {}
      const after = planWith(prepared.plan, movedMeetings(meetings, { ...offer, ...time, family: false }))
      expect(findConflicts(after, undefined, false).filter(({ a, b }) => [a, b].includes(offer.meetingId))).toEqual([])
      offered += 1
    }
  }
  expect(offered).toBeGreaterThan(100)
})

test.each([
  ["p q r s", []],
  ["p q r s t", [{ kind: "room_too_small", capacity: 4, expected: 5 }]],
])("two rooms seat the sum of their seats: %s", (people, findings) =>
  expect(
    findConflicts(planOf([meeting("m", "09:00-10:00", "A", people, { otherRoomIds: ["B"] })], { rooms, settings })),
  ).toMatchObject(findings),
)

const plan = planOf(
  [meeting("wide", "09:00-10:00", "A", "p", { otherRoomIds: ["B"] }), meeting("small", "09:00-10:00", "C", "q")],
  { rooms, settings },
)
const loss = (roomId: string) => ({ roomId, from: at("00:00"), to: at("24:00"), title: "" })

test("the repair after a lost room avoids an other room, and leaves a session with several rooms to the organiser", () => {
  expect(withoutRoom(plan, loss("C"))).toMatchObject({
    moves: [{ meetingId: "small", to: { roomId: "D", start: at("09:00") } }],
  })
  expect(withoutRoom(plan, loss("B"))).toEqual({ ok: false, reason: "nowhere", meetingIds: ["wide"] })
})

test("automatic arrangement keeps a session with several rooms in place, and others out of its rooms", () => {
  const wishes = {
    movable: ["wide", "small"],
    days: ["2027-01-12"],
    dayFrom: 540,
    dayTo: 600,
    rooms: [..."BCD"],
    breakMinutes: 0,
    keep: "normal",
  }
  const { problem, stuck, movable } = problemOf(plan, wishes, {})
  expect([stuck, movable]).toEqual([[{ reason: "several_rooms", meetingId: "wide" }], [false, true]])
  expect(problem.real.allowedRooms[1]).toEqual([2, 3])
})
