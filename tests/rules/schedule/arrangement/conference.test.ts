import { expect, test } from "vitest"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { overlaps } from "@/lib/kernel/interval"
import { descend } from "@/lib/schedule/arrangement/rules/descend"
import { repair } from "@/lib/schedule/arrangement/rules/fewest/repair"
import { type Asked, askedBy, usualFor } from "@/lib/schedule/arrangement/rules/from-plan/asked"
import { movesOf, planAfter } from "@/lib/schedule/arrangement/rules/from-plan/back"
import { problemOf } from "@/lib/schedule/arrangement/rules/from-plan/problem"
import { withoutNeedless } from "@/lib/schedule/arrangement/rules/from-plan/reasons"
import { keepTogether } from "@/lib/schedule/arrangement/rules/from-plan/settle"
import { search } from "@/lib/schedule/arrangement/rules/search"
import type { ProposedMove } from "@/lib/schedule/arrangement/schema/wishes"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import { conferenceOf, session, speakerTwice } from "../conflicts/open-programme"
import { at, meeting } from "../conflicts/plans"
import { absentOn, DAYS, randomConference } from "../conflicts/random-conference"

const askOf = (plan: ConflictPlan, what: "repair" | "all", days = DAYS): Asked =>
  askedBy(
    {
      what,
      chosen: [],
      loss: { roomId: "", day: "", from: "", to: "" },
      ...usualFor(what),
      days,
      dayFrom: 8 * 60,
      dayTo: 19 * 60,
      rooms: plan.rooms.map(({ id }) => id),
      breakMinutes: 10,
      keepOrder: true,
      sameVenue: true,
      keepMeals: true,
      compact: true,
    },
    plan,
    findConflicts(plan),
    "",
  )

function repaired(plan: ConflictPlan, days = DAYS): ProposedMove[] {
  const found = repair(askOf(plan, "repair", days))
  if (!found.ok) throw new Error("not repaired")
  return found.moves
}

function arranged(plan: ConflictPlan): ProposedMove[] {
  const built = problemOf(plan, askOf(plan, "all").wishes, {})
  const run = search(built.problem, { seed: 1 })
  for (let step = 0; step < 20; step += 1) run.advance(1500, step / 20)
  return movesOf(plan, built, descend(built.problem, run.best().assignments).assignments)
}

const move = (meetingId: string, from: string, to: string, roomId: string): ProposedMove => ({
  meetingId,
  revision: 0,
  roomId,
  from: at(from),
  to: at(to),
})

test("a speaker's clash is repaired in the afternoon, not over the keynote or before the programme begins", () => {
  expect(repaired(conferenceOf(speakerTwice()))).toMatchObject([{ meetingId: "zines", from: at("14:00") }])
})

test("a programme without a gap is extended at its end", () => {
  expect(repaired(conferenceOf(speakerTwice().slice(0, -2)))).toEqual([move("zines", "14:00", "15:00", "C")])
})

test.each([
  ["a break beside an exhibition", session("pause", "10:00-11:00", "", "", "BREAK")],
  ["a meal that few have booked", meeting("pause", "10:00-11:00", "hall", "w", { kind: "MEAL" })],
])("no session is put over %s", (_, pause) => {
  const plan = conferenceOf([
    session("exhibition", "09:00-12:00", "C"),
    session("a", "09:00-10:00", "A", "p"),
    session("b", "09:00-10:00", "B", "p"),
    session("c", "09:00-10:00", "", "q"),
    pause,
    session("d", "11:00-12:00", "", "r"),
    session("e", "11:00-12:00", "", "s"),
  ])
  expect(repaired(plan)).toMatchObject([{ from: at("11:00") }])
})

test("no session goes to a day on which its speaker is away, except at a congress", () => {
  const plan = conferenceOf(speakerTwice(), { said: [absentOn("p", "2027-01-13")] })
  expect(repair(askOf(plan, "repair", ["2027-01-13"])).ok).toBe(false)
  expect(repair(askOf({ ...plan, settings: { meals: [] } }, "repair", ["2027-01-13"])).ok).toBe(true)
})

test("a congress's meeting still takes the nearest time at which its people are free", () => {
  const plan = conferenceOf(speakerTwice(), { settings: { meals: [] } })
  expect(repaired(plan)).toEqual([move("zines", "09:30", "10:30", "C")])
})

const isForAll = ({ id }: MeetingPlan): boolean => /keynote|panel|lunch|coffee/.test(id)
const span = ({ from, to }: MeetingPlan) => ({ from: from ?? 0, to: to ?? 0 })

test.each([
  ["repair", repaired],
  ["arrangement", arranged],
])(
  "no %s puts a session beside one for all, or on a day that loses somebody",
  (_, movesFor) => {
    let retimed = 0
    for (let seed = 1; seed <= 8; seed += 1) {
      const plan = randomConference(seed)
      const after = planAfter(plan, movesFor(plan)).meetings
      for (const [index, moved] of after.entries()) {
        const old = plan.meetings[index] ?? moved
        if (moved.from === old.from) continue
        retimed += 1
        const beside = after.filter((other) => other !== moved && overlaps(span(other), span(moved)))
        const isWanted = (id: string): boolean =>
          isForAll(moved) ||
          moved.scopes.some(
            ({ participationId, optionId }) =>
              participationId === id || plan.participants.find((p) => p.id === id)?.optionIds?.includes(optionId ?? ""),
          )
        const lost = (plan.said ?? []).filter(({ participationId, from, to }) => {
          const covers = (at: MeetingPlan): boolean =>
            overlaps(span(at), { from: (from ?? 0) / 60_000, to: (to ?? 0) / 60_000 })
          return isWanted(participationId) && covers(moved) && !covers(old)
        })
        const rivals = beside.filter((other) => isForAll(other) || isForAll(moved)).map(({ id }) => id)
        expect({ rivals, lost }, `seed ${seed}, ${moved.id}`).toEqual({ rivals: [], lost: [] })
      }
    }
    expect(retimed).toBeGreaterThan(8)
  },
  60_000,
)

test("a session that made way for the keynote is not put back", () => {
  const plan = conferenceOf([
    session("keynote", "09:00-10:00", "hall", "q"),
    session("a", "11:00-12:00", "A", "p"),
    session("b", "11:00-12:00", "B", "r"),
  ])
  const lost = { ...plan, rooms: plan.rooms.map((room) => (room.id === "hall" ? { ...room, opensAt: 660 } : room)) }
  const moves = [
    move("keynote", "11:00", "12:00", "hall"),
    move("a", "13:00", "14:00", "A"),
    move("b", "13:00", "14:00", "B"),
  ]
  expect(withoutNeedless(lost, moves)).toEqual(moves)
})

test("sessions of one heading are not brought together beside a session for all", () => {
  const plan = conferenceOf([
    session("heading", "", ""),
    { ...session("a", "09:00-10:00", "A", "p"), parentId: "heading" },
    { ...session("b", "09:00-10:00", "B", "q"), parentId: "heading", kind: "PLENARY" },
  ])
  const moves = [move("a", "11:00", "12:00", "A"), move("b", "13:00", "14:00", "B")]
  expect(keepTogether(plan, moves, new Set(["a", "b"]))).toEqual(moves)
})
