import { movesOf, placesOfNow } from "@/lib/schedule/arrangement/rules/from-plan/back"
import { freeToMove, type Loss, planWithout } from "@/lib/schedule/arrangement/rules/from-plan/candidates"
import { blockingIn, proposalEffect } from "@/lib/schedule/arrangement/rules/from-plan/effect"
import { problemOf } from "@/lib/schedule/arrangement/rules/from-plan/problem"
import { keepTogether } from "@/lib/schedule/arrangement/rules/from-plan/settle"
import { search } from "@/lib/schedule/arrangement/rules/search"
import { type Rearrangement, withoutRoom } from "@/lib/schedule/arrangement/rules/without-room"
import type { ProposedMove } from "@/lib/schedule/arrangement/schema/wishes"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import { repairedSample } from "../rules/schedule/conflicts/sample"
import { madeUpWeeks, weekTime } from "../support/arrangement/weeks"
import type { BenchLine } from "./line"

const SECONDS = 3
const DAYS = [1, 2, 3, 4, 5].map((day) => `2027-01-${11 + day}`)

const roomsChanged = (plan: ConflictPlan, moves: readonly { meetingId: string; roomId: string | null }[]): number =>
  moves.filter((move) => plan.meetings.find(({ id }) => id === move.meetingId)?.roomId !== move.roomId).length

/** The general search with the same wishes, for comparison: three seconds, then brought together as on the page. */
function searched(plan: ConflictPlan, loss: Loss): string {
  const lost = planWithout(plan, loss)
  const movable = freeToMove(plan)
  const hours = { dayFrom: 480, dayTo: 1140, days: DAYS, rooms: plan.rooms.map(({ id }) => id) }
  const wishes = {
    keepOrder: true,
    sameVenue: true,
    keepMeals: true,
    compact: false,
    keep: "much",
    breakMinutes: 10,
  } as const
  const built = problemOf(lost, { movable, ...hours, ...wishes }, {})
  const run = search(built.problem, { seed: 1, from: placesOfNow(built) })
  const begun = performance.now()
  for (let gone = 0; gone < 1 && !run.done; gone = (performance.now() - begun) / (SECONDS * 1000))
    run.advance(2000, gone)
  const moves: ProposedMove[] = keepTogether(lost, movesOf(lost, built, run.best().assignments), new Set(movable))
  const { arising, remaining } = proposalEffect(lost, moves)
  const left = blockingIn([...arising, ...remaining])
  return `${moves.length} moved, ${roomsChanged(plan, moves)} rooms, ${left} conflicts left`
}

/** The figures of one plan. `fewest`: how many meetings have to move at least. */
function linesOf(name: string, plan: ConflictPlan, loss: Loss, fewest: number): BenchLine[] {
  const begun = performance.now()
  const found: Rearrangement = withoutRoom(plan, loss)
  const spent = performance.now() - begun
  const moves = found.ok ? found.moves.map(({ meetingId, to }) => ({ meetingId, roomId: to.roomId })) : null
  const note = `general search of ${SECONDS} s: ${searched(plan, loss)}`
  return [
    { name: `Hall lost on the first morning: ${name}`, value: spent, unit: "ms", limit: 3000, note },
    { name: "… meetings moved", value: moves?.length ?? 999, unit: "", limit: fewest },
    { name: "… rooms changed", value: moves ? roomsChanged(plan, moves) : 999, unit: "", limit: 0 },
  ]
}

const FEWEST = [3, 3, 2, 2, 2]

/** The smallest re-arrangement without the hall, in the sample and in five made-up weeks, each for the first time. */
export async function bench(): Promise<BenchLine[]> {
  const morning = { from: weekTime(1, "08:00"), to: weekTime(1, "12:00"), title: "停用" }
  return [
    ...linesOf("the sample", await repairedSample(), { roomId: "人民会堂/大礼堂", ...morning }, 2),
    ...madeUpWeeks().flatMap(({ name, plan }, index) =>
      linesOf(name, plan, { roomId: "hall", ...morning }, FEWEST[index] ?? 0),
    ),
  ]
}
