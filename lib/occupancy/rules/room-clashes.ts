import { type Interval, overlapMinutes, overlaps } from "@/lib/kernel/interval"
import type { RoomHold } from "@/lib/meetings/rules/holds"
import type { Finding } from "../schema"
import { makeFinding } from "./make-finding"
import { idsOf, type Prepared } from "./prepare"

/**
 * A claim on a room: a hold of the plan (with the meetings that share it) or an outside hold. from–to includes set-up
 * and clear-away.
 */
export type Claim = {
  roomId: string
  from: number
  to: number
  members: readonly (Interval & { id: string })[]
  outsideTitle: string | null
  tentative: boolean
}

/** The claim of a hold of the plan. */
export function claimOf(hold: RoomHold, prepared: Prepared): Claim {
  const members = hold.members.map((id) => {
    const meeting = prepared.meetings.get(id)
    return { id, from: meeting?.from ?? hold.held.from, to: meeting?.to ?? hold.held.to }
  })
  return { roomId: hold.roomId, from: hold.from, to: hold.to, members, outsideTitle: null, tentative: false }
}

/** All claims by room and time, of this plan and of others. */
export function claimsByRoom(prepared: Prepared): Map<string, Claim[]> {
  const byRoom = new Map<string, Claim[]>()
  const add = (claim: Claim): void => {
    const known = byRoom.get(claim.roomId)
    if (known) known.push(claim)
    else byRoom.set(claim.roomId, [claim])
  }
  for (const hold of prepared.holds) add(claimOf(hold, prepared))
  for (const hold of prepared.plan.outside)
    if (hold.subjectKind === "ROOM")
      add({
        roomId: hold.subjectId,
        from: hold.from,
        to: hold.to,
        members: [{ id: hold.causeId, from: hold.heldFrom, to: hold.heldTo }],
        outsideTitle: hold.title,
        tentative: hold.tentative === true,
      })
  for (const claims of byRoom.values()) claims.sort((a, b) => a.from - b.from)
  return byRoom
}

/** Puts two claims in a fixed order: meetings of this plan first, then by start, then by position in the plan. */
function inTurn(first: Claim, other: Claim, prepared: Prepared): [Claim, Claim] {
  if (first.outsideTitle !== null || other.outsideTitle !== null)
    return first.outsideTitle === null ? [first, other] : [other, first]
  const place = (claim: Claim): number => prepared.order.get(claim.members[0]?.id ?? "") ?? 0
  return first.from < other.from || (first.from === other.from && place(first) < place(other))
    ? [first, other]
    : [other, first]
}

/** Of two families, the two meetings that overlap longest, or else are closest. */
function nearestPair(first: Claim, other: Claim): [Interval & { id: string }, Interval & { id: string }] {
  let best: [Interval & { id: string }, Interval & { id: string }] | null = null
  let bestScore = Number.NEGATIVE_INFINITY
  for (const a of first.members)
    for (const b of other.members) {
      const score = Math.min(a.to, b.to) - Math.max(a.from, b.from)
      if (score > bestScore) {
        best = [a, b]
        bestScore = score
      }
    }
  if (!best) throw new Error("a claim without members")
  return best
}

/** The people (roster numbers) of both meetings. */
function sharedPeople(a: Int32Array, b: Int32Array): number[] {
  const inB = new Set(b)
  return Array.from(a).filter((number) => inB.has(number))
}

/** The finding for two overlapping claims on one room, including set-up and clear-away. */
export function clash(first: Claim, second: Claim, prepared: Prepared): Finding {
  const [earlier, other] = inTurn(first, second, prepared)
  const [x, y] = nearestPair(earlier, other)
  const [a, b] = other.outsideTitle === null && y.from < x.from ? [y, x] : [x, y]
  const withMarginsFrom = Math.max(earlier.from, other.from)
  const withMarginsTo = Math.min(earlier.to, other.to)
  const marginOnly = !overlaps(a, b)
  const from = marginOnly ? withMarginsFrom : Math.max(a.from, b.from)
  const to = marginOnly ? withMarginsTo : Math.min(a.to, b.to)
  const people = marginOnly
    ? []
    : idsOf(sharedPeople(prepared.peopleOf(a.id), prepared.peopleOf(b.id)), prepared.roster)
  const data = { kind: "room_taken", roomId: earlier.roomId, marginOnly, withMarginsFrom, withMarginsTo } as const
  const outsideTitle = earlier.outsideTitle ?? other.outsideTitle
  const atMost = earlier.tentative || other.tentative ? "warning" : "blocksSaving"
  return makeFinding(data, { a: a.id, b: b.id, outsideTitle, from, to, minutes: to - from, people, atMost }, prepared)
}

/** Meetings that share one hold but overlap in the room without one being inside the other. */
export function insideClaim(claim: Claim, prepared: Prepared): Finding[] {
  const found: Finding[] = []
  const members = claim.members
  for (let i = 0; i < members.length; i += 1)
    for (let j = i + 1; j < members.length; j += 1) {
      const a = members[i]
      const b = members[j]
      if (!a || !b || overlapMinutes(a, b) === 0 || prepared.tree.related(a.id, b.id)) continue
      found.push(clash({ ...claim, ...a, members: [a] }, { ...claim, ...b, members: [b] }, prepared))
    }
  return found
}

/** Room conflicts, including set-up and clear-away. Goes once through each room by time. */
export function roomClashes(prepared: Prepared): Finding[] {
  const found: Finding[] = []
  for (const claims of claimsByRoom(prepared).values()) {
    let open: Claim[] = []
    for (const claim of claims) {
      if (claim.members.length > 1) found.push(...insideClaim(claim, prepared))
      open = open.filter((other) => other.to > claim.from)
      for (const other of open)
        if (other.outsideTitle === null || claim.outsideTitle === null) found.push(clash(other, claim, prepared))
      open.push(claim)
    }
  }
  return found
}
