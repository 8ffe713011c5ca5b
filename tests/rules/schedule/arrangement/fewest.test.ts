import { expect, test } from "vitest"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { blocksPublishing } from "@/lib/kernel/severity"
import { rearrange } from "@/lib/schedule/arrangement/rules/fewest/rearrange"
import { planAfter } from "@/lib/schedule/arrangement/rules/from-plan/back"
import type { ProposedMove } from "@/lib/schedule/arrangement/schema/wishes"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import { randomOf } from "@/tests/support/random"
import { at, meeting, planOf } from "../conflicts/plans"

const DAY = "2027-01-12"
const FIRST = 540
const LAST = 630
const STARTS = [540, 555, 570, 585, 600]

/** Up to five half hours between nine and half past ten, in three rooms, with shared people and orders said by hand. */
function smallPlan(seed: number): ConflictPlan {
  const below = randomOf(seed)
  const count = 3 + below(3)
  const meetings = Array.from({ length: count }, (_, index): MeetingPlan => {
    const from = at("00:00") + (STARTS[below(STARTS.length)] as number)
    const people = [..."pqrstuvw"].filter(() => below(4) === 0).join(" ")
    const waits = index > 0 && below(3) === 0 ? [{ meetingId: `${below(index)}`, minutes: 0, days: 0 }] : []
    const roomId = ["A", "B", "far"][below(3)] as string
    return meeting(`${index}`, "", roomId, people, { from, to: from + 30, waitsFor: waits })
  })
  return planOf(meetings, { settings: { meals: [] } })
}

type Cost = { moved: number; rooms: number }
const costOf = (plan: ConflictPlan, moves: readonly ProposedMove[]): Cost => ({
  moved: moves.length,
  rooms: moves.filter((move) => plan.meetings.find(({ id }) => id === move.meetingId)?.roomId !== move.roomId).length,
})

/** All ways to choose so many of the meetings. */
const choices = (from: readonly MeetingPlan[], count: number): MeetingPlan[][] =>
  count === 0
    ? [[]]
    : from.flatMap((one, index) => choices(from.slice(index + 1), count - 1).map((rest) => [one, ...rest]))

const whereItIs = ({ id, from, to, roomId, revision }: MeetingPlan): ProposedMove => ({
  meetingId: id,
  revision,
  roomId,
  from: from ?? 0,
  to: to ?? 0,
})

/** Tries every place of every choice of meetings: the fewest that have to move, and how many of them change rooms. */
function triedAll(plan: ConflictPlan, isFine: (after: ConflictPlan) => boolean): Cost | null {
  const placesOf = ({ id, from, roomId, revision }: MeetingPlan): ProposedMove[] =>
    STARTS.flatMap((minute) =>
      plan.rooms.flatMap((room) => {
        const start = at("00:00") + minute
        const stays = start === from && room.id === roomId
        return stays ? [] : [{ meetingId: id, revision, roomId: room.id, from: start, to: start + 30 }]
      }),
    )
  // Two meetings that are in conflict by themselves need not be tried with others.
  const known = new Map<string, boolean>()
  const goTogether = (one: ProposedMove, other: ProposedMove): boolean => {
    const key = [one, other].map((move) => `${move.meetingId} ${move.from} ${move.roomId}`).join("|")
    const ids = [one.meetingId, other.meetingId]
    const pair = () => ({ ...plan, meetings: plan.meetings.filter(({ id }) => ids.includes(id)) })
    const found = known.get(key) ?? isFine(planAfter(pair(), [one, other]))
    known.set(key, found)
    return found
  }
  for (let moved = 0; moved <= plan.meetings.length; moved += 1) {
    let rooms = Number.POSITIVE_INFINITY
    for (const chosen of choices(plan.meetings, moved)) {
      const stay = plan.meetings.filter((one) => !chosen.includes(one)).map(whereItIs)
      const grow = (moves: readonly ProposedMove[]): void => {
        const next = chosen[moves.length]
        if (costOf(plan, moves).rooms >= rooms) return
        if (!next && isFine(planAfter(plan, moves))) rooms = costOf(plan, moves).rooms
        for (const move of next ? placesOf(next) : [])
          if ([...stay, ...moves].every((one) => goTogether(one, move))) grow([...moves, move])
      }
      grow([])
    }
    if (rooms < Number.POSITIVE_INFINITY) return { moved, rooms }
  }
  return null
}

test("moves as few meetings and changes as few rooms as trying everything finds", () => {
  const seen = { moved: new Set<number>(), rooms: new Set<number>() }
  for (let seed = 1; seed <= 60; seed += 1) {
    const plan = smallPlan(seed)
    const before = findConflicts(plan, undefined, false)
    if (before.filter(blocksPublishing).length === 0) continue
    const allowed = new Set(before.filter((one) => !blocksPublishing(one)).map((one) => one.id))
    const left = (after: ConflictPlan) => findConflicts(after, undefined, false).filter((one) => !allowed.has(one.id))
    const wishes = {
      movable: plan.meetings.map(({ id }) => id),
      days: [DAY],
      dayFrom: FIRST,
      dayTo: LAST,
      rooms: plan.rooms.map(({ id }) => id),
      keepOrder: false,
      keepMeals: true,
    }
    const found = rearrange({ plan, wishes, allowed })
    const best = triedAll(plan, (after) => left(after).length === 0)
    const tried = best ?? triedAll(plan, (after) => !left(after).some(blocksPublishing))
    expect([seed, found.ok ? costOf(plan, found.moves) : null]).toEqual([seed, tried])
    if (tried) {
      seen.moved.add(tried.moved)
      seen.rooms.add(tried.rooms)
    }
  }
  // Easy and hard ones were among them.
  expect([Math.max(...seen.moved), Math.max(...seen.rooms)]).toEqual([4, 3])
})
