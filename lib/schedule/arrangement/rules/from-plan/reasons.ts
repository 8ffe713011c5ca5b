import { hasTime } from "@/lib/core/meetings/rules/timed"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { blocksPublishing } from "@/lib/kernel/severity"
import { editJudge } from "@/lib/schedule/conflicts/rules/one-edit/judge"
import { type OrderPair, orderPairs } from "@/lib/schedule/conflicts/rules/order/order-pairs"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import type { ConflictPlan, Finding } from "@/lib/schedule/conflicts/schema"
import type { ProposedMove } from "../../schema/wishes"
import { rivalAmong } from "./audience"
import { planAfter } from "./back"

/** Why a meeting does not stay where it was: what would be wrong there after all other moves. */
export type MoveReason =
  /** It had no place. */
  | { why: "unplaced" }
  /** The conflict it would have. */
  | { why: "finding"; finding: Finding }
  /** It would no longer come before or after another meeting. */
  | { why: "before" | "after"; meetingId: string }
  /** It would no longer run beside the other meetings of its heading. */
  | { why: "together"; meetingId: string }
  /** It would run beside another session, and one of the two is for all. */
  | { why: "rival"; meetingId: string }
  /** Nothing would be wrong: less travel, the same rooms, longer breaks. */
  | { why: "better" }

type Place = Pick<ProposedMove, "from" | "to" | "roomId">

/** What blocks publishing comes first; a room that is lost before all that follows from it. */
const gravity = (finding: Finding): number =>
  (blocksPublishing(finding) ? 0 : 10) +
  (finding.kind === "room_taken" && finding.outsideTitle !== null
    ? 0
    : finding.kind === "order_broken" || finding.kind.startsWith("child_")
      ? 1
      : 2)

/** The meeting that should come before or after a place, but would not. */
function orderBroken(
  id: string,
  place: Place,
  orders: readonly OrderPair[],
  meetings: ReadonlyMap<string, MeetingPlan>,
): MoveReason | null {
  for (const { before, after, minutes } of orders) {
    if (before !== id && after !== id) continue
    const other = meetings.get(before === id ? after : before)
    if (!other || !hasTime(other) || other.cancelled) continue
    const [first, second] = before === id ? [place, other] : [other, place]
    if (first.to + minutes > second.from) return { why: before === id ? "before" : "after", meetingId: other.id }
  }
  return null
}

/**
 * Says what would be wrong with another place of a moved meeting in the new plan, compared with the one it has there; null =
 * nothing. `plan`: the plan of the proposal, including a lost room.
 */
function objections(plan: ConflictPlan, moves: readonly ProposedMove[]) {
  const prepared = prepare(planAfter(plan, moves))
  const original = prepare(plan)
  const judge = editJudge(prepared)
  const orders = orderPairs(plan, true)
  /** A meeting below the same heading that ran beside this one, still does, and would not beside the place. */
  const outOfStep = (id: string, now: Place, place: Place): MoveReason | null => {
    const old = original.meetings.get(id)
    if (!old || old.parentId === null) return null
    const beside = plan.meetings.find((meeting) => {
      const ranBeside =
        meeting.id !== id && meeting.parentId === old.parentId && meeting.from === old.from && meeting.to === old.to
      return ranBeside && now.from !== place.from && prepared.meetings.get(meeting.id)?.from === now.from
    })
    return beside ? { why: "together", meetingId: beside.id } : null
  }
  return ({ meetingId, ...now }: ProposedMove, place: Place): MoveReason | null => {
    const there = new Set(judge({ meetingId, ...now }).map((conflict) => conflict.id))
    const worse = judge({ meetingId, ...place }).filter(
      (conflict) => !there.has(conflict.id) && conflict.kind !== "room_unconfirmed",
    )
    const [finding] = worse.sort((a, b) => gravity(a) - gravity(b))
    if (finding) return { why: "finding", finding }
    const rival = rivalAmong(prepared.plan.meetings, meetingId, place, original)
    if (rival) return { why: "rival", meetingId: rival.id }
    return orderBroken(meetingId, place, orders, prepared.meetings) ?? outOfStep(meetingId, now, place)
  }
}

/** The place of a meeting before the moves; null = it had none. */
function oldPlaces(plan: ConflictPlan) {
  const byId = new Map(plan.meetings.map((meeting) => [meeting.id, meeting]))
  return ({ meetingId }: ProposedMove): Place | null => {
    const old = byId.get(meetingId)
    return old && hasTime(old) ? { from: old.from, to: old.to, roomId: old.roomId } : null
  }
}

/**
 * Why each meeting moves, by its id: what would be wrong at its old place in the new plan, and in its old room at the new time when
 * both change. `plan`: the plan of the proposal, including a lost room.
 */
export function moveReasons(
  plan: ConflictPlan,
  moves: readonly ProposedMove[],
): ReadonlyMap<string, readonly MoveReason[]> {
  const objection = objections(plan, moves)
  const oldPlace = oldPlaces(plan)
  const reasonsOf = (move: ProposedMove): MoveReason[] => {
    const old = oldPlace(move)
    if (!old) return [{ why: "unplaced" }]
    const first = objection(move, old) ?? { why: "better" }
    const both = old.from !== move.from && old.roomId !== move.roomId && old.roomId !== null
    const room = both ? objection(move, { ...move, roomId: old.roomId }) : null
    const isNew = room?.why === "finding" && !(first.why === "finding" && first.finding.id === room.finding.id)
    return isNew ? [first, room] : [first]
  }
  return new Map(moves.map((move) => [move.meetingId, reasonsOf(move)]))
}

/** The first meeting that could stay, or at least keep its room, at that place; null = something forces all moves. */
function needlessIn(plan: ConflictPlan, moves: readonly ProposedMove[]): ProposedMove | null {
  const objection = objections(plan, moves)
  const oldPlace = oldPlaces(plan)
  for (const keepsTime of [true, false])
    for (const move of moves) {
      const old = oldPlace(move)
      if (!old || old.roomId === null) continue
      const place = keepsTime ? old : { from: move.from, to: move.to, roomId: old.roomId }
      const changes = place.from !== move.from || place.roomId !== move.roomId
      if (changes && objection(move, place) === null) return { ...move, ...place }
    }
  return null
}

/** Each step judges the whole plan again. After so many the rest is left as it was proposed. */
const MOST_STEPS = 40

/** The moves without what nothing forces: a meeting stays if it can, and else keeps its room if it can. */
export function withoutNeedless(plan: ConflictPlan, moves: readonly ProposedMove[]): readonly ProposedMove[] {
  const oldPlace = oldPlaces(plan)
  let kept = moves
  for (let steps = 0; steps < MOST_STEPS; steps += 1) {
    const better = needlessIn(plan, kept)
    if (!better) break
    const old = oldPlace(better)
    const stays = old?.from === better.from && old.roomId === better.roomId
    kept = kept.flatMap((move) => (move.meetingId !== better.meetingId ? move : stays ? [] : better))
  }
  return kept
}
