import type { RoomHold } from "@/lib/core/meetings/rules/holds"
import { type Interval, overlaps } from "@/lib/kernel/interval"
import type { Finding } from "../schema"
import { crowdsIn, linksOf, MOST_AT_ONCE, spanOf } from "./crowds"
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

/** The same meetings can clash in several rooms. A room that is not their main one tells these findings apart. */
const roomTag = (roomId: string, ids: readonly string[], { meetings }: Prepared): string | undefined =>
  ids.some((id) => (meetings.get(id)?.roomId ?? roomId) !== roomId) ? roomId : undefined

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
  const tag = roomTag(earlier.roomId, [a.id, b.id], prepared)
  return makeFinding(
    data,
    { a: a.id, b: b.id, outsideTitle, from, to, minutes: to - from, people, atMost, tag },
    prepared,
  )
}

/** One finding for a crowd of claims on a room. Its people are those who are needed in more than one of them. */
function crowdFinding(crowd: readonly Claim[], prepared: Prepared): Finding {
  const claims = linksOf(crowd, () => true)
  const links = claims.map(([first, other]) => nearestPair(first, other))
  const withMargins = spanOf(claims)
  const overlapping = links.filter(([a, b]) => overlaps(a, b))
  const marginOnly = overlapping.length === 0
  const { from, to } = marginOnly ? withMargins : spanOf(overlapping)
  const pairs = links.map(([a, b]) => ({ a: a.id, b: b.id, people: [] }))
  const ids = new Set(pairs.flatMap(({ a, b }) => [a, b]))
  const times = new Uint32Array(prepared.roster.people.length)
  for (const id of ids) for (const person of prepared.peopleOf(id)) times[person] = (times[person] ?? 0) + 1
  const people = idsOf(
    [...times.keys()].filter((person) => (times[person] ?? 0) > 1),
    prepared.roster,
  )
  const [{ a, b } = { a: "", b: "" }] = pairs
  const margins = { marginOnly, withMarginsFrom: withMargins.from, withMarginsTo: withMargins.to }
  const data = { kind: "room_taken", roomId: crowd[0]?.roomId ?? "", ...margins, crowd: ids.size } as const
  const tag = `crowd${roomTag(data.roomId, [a, b], prepared) ?? ""}`
  return makeFinding(data, { a, b, from, to, minutes: to - from, people, pairs, tag }, prepared)
}

/** The clashes among claims on one room, sorted by start. A crowd of those that `mayCrowd` is one finding. */
function clashesAmong(
  claims: readonly Claim[],
  prepared: Prepared,
  mayCrowd: (claim: Claim) => boolean,
  clashes: (earlier: Claim, later: Claim) => boolean,
): Finding[] {
  const crowds = claims.length > MOST_AT_ONCE ? crowdsIn(claims.filter(mayCrowd)) : []
  const found = crowds.map((crowd) => crowdFinding(crowd, prepared))
  const crowded = new Set(crowds.flat())
  const open: Record<"single" | "crowded", Claim[]> = { single: [], crowded: [] }
  for (const claim of claims) {
    const kind = crowded.has(claim) ? "crowded" : "single"
    for (const side of kind === "crowded" ? (["single"] as const) : (["single", "crowded"] as const)) {
      open[side] = open[side].filter((other) => other.to > claim.from)
      for (const other of open[side]) if (clashes(other, claim)) found.push(clash(other, claim, prepared))
    }
    open[kind].push(claim)
  }
  return found
}

/** Meetings that share one hold but overlap in the room without one being inside the other. */
export function insideClaim(claim: Claim, prepared: Prepared, gathered = false): Finding[] {
  const { tree } = prepared
  const idOf = ({ members }: Claim): string => members[0]?.id ?? ""
  const single = claim.members.map((member) => ({ ...claim, ...member, members: [member] }))
  const outer = new Set(claim.members.flatMap(({ id }) => tree.ancestorsOf(id)))
  return clashesAmong(
    single.sort((a, b) => a.from - b.from),
    prepared,
    (member) => gathered && !outer.has(idOf(member)),
    (a, b) => !tree.related(idOf(a), idOf(b)),
  )
}

/** Room conflicts, including set-up and clear-away. Goes once through each room by time. `gathered`: a crowd is one finding. */
export const roomClashes = (prepared: Prepared, gathered = true): Finding[] =>
  [...claimsByRoom(prepared).values()].flatMap((claims) => [
    ...claims.filter(({ members }) => members.length > 1).flatMap((claim) => insideClaim(claim, prepared, gathered)),
    ...clashesAmong(
      claims,
      prepared,
      ({ outsideTitle }) => gathered && outsideTitle === null,
      (a, b) => a.outsideTitle === null || b.outsideTitle === null,
    ),
  ])
