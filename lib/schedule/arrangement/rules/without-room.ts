import { fromMinutes } from "@/lib/kernel/interval"
import type { Sentence } from "@/lib/kernel/sentence"
import { dayOf, minuteOfDay } from "@/lib/kernel/zoned"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import type { ProposedMove } from "../schema/wishes"
import { rearrange } from "./fewest/rearrange"
import { usualHours } from "./from-plan/asked"
import { freeToMove, hitBy, type Loss, planWithout } from "./from-plan/candidates"
import { moveReasons } from "./from-plan/reasons"
import { whySentence } from "./why-words"

type Place = { start: number; end: number; roomId: string | null }

/** A meeting with its old and new place. `why`: sentences of the messages `arrangement` (lib/kernel/sentence). */
export type Rearranged = { meetingId: string; revision: number; from: Place; to: Place; why: readonly Sentence[] }

export type Rearrangement =
  | { ok: true; moves: readonly Rearranged[] }
  /** `nowhere`: these meetings have no other place at all. `not_found`: no plan was found for them. */
  | { ok: false; reason: "nowhere" | "not_found"; meetingIds: readonly string[] }

/**
 * The smallest re-arrangement after a room is lost for a while: as few meetings as possible move, they stay on their day if
 * that is possible at all, keep their room unless it forces more of them to move, and keep order and distance to those that
 * depend on them. No new conflict arises. Call it with the plan as it is (`conflictPlanOf`), without the loss; times are minutes since
 * the epoch. `now`: what has begun stays, and nothing is put into the past. `prefer` "time": meetings keep their time rather than their
 * room. Pure; takes less than three seconds for the largest plans, usually far less. From the server call
 * `rearrangedWithoutRoom`. Nothing to move: `moves` is empty.
 */
export function withoutRoom(
  plan: ConflictPlan,
  loss: Loss,
  { now = 0, prefer = "room" }: { now?: number; prefer?: "room" | "time" } = {},
): Rearrangement {
  const { zone } = plan
  const left = { ...loss, from: Math.max(loss.from, now) }
  const hit = left.from < left.to ? hitBy(plan, left) : []
  if (hit.length === 0) return { ok: true, moves: [] }
  const byId = new Map(plan.meetings.map((meeting) => [meeting.id, meeting]))
  const begun = (id: string): boolean => (byId.get(id)?.from ?? 0) < now
  const lost = planWithout(plan, left)
  const hours = usualHours(plan, (minute) => minuteOfDay(fromMinutes(minute), zone))
  const days = plan.meetings.flatMap(({ from }) => (from === null ? [] : [dayOf(fromMinutes(from), zone)]))
  const found = rearrange({
    plan: lost,
    wishes: {
      movable: [...new Set([...hit, ...freeToMove(plan)])].filter((id) => !begun(id)),
      days: [...new Set(days)],
      dayFrom: hours.from,
      dayTo: hours.to,
      rooms: plan.rooms.map((room) => room.id),
      keepOrder: true,
      keepMeals: true,
    },
    allowed: new Set(findConflicts(plan, undefined, false).map((finding) => finding.id)),
    notBefore: now,
    prefer,
  })
  if (!found.ok) {
    const { nowhere } = found
    return nowhere.length > 0
      ? { ok: false, reason: "nowhere", meetingIds: nowhere }
      : { ok: false, reason: "not_found", meetingIds: hit }
  }
  const reasons = moveReasons(lost, found.moves)
  const prepared = prepare(lost)
  const rearranged = ({ meetingId, revision, roomId, from, to }: ProposedMove): Rearranged => {
    const old = byId.get(meetingId)
    return {
      meetingId,
      revision,
      from: { start: old?.from ?? 0, end: old?.to ?? 0, roomId: old?.roomId ?? null },
      to: { start: from, end: to, roomId },
      why: (reasons.get(meetingId) ?? []).map((reason) => whySentence(reason, meetingId, prepared)),
    }
  }
  return { ok: true, moves: found.moves.map(rearranged) }
}
