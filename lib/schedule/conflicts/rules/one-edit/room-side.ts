import { roomHolds } from "@/lib/core/meetings/rules/holds"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Interval } from "@/lib/kernel/interval"
import type { Finding } from "../../schema"
import type { Prepared } from "../prepare"
import { type Claim, claimOf, clash, insideClaim } from "../room-clashes"
import { firstFrom } from "./bounds"
import type { Lookup } from "./lookup"

/** A meeting at its new time, and the one of its rooms that is judged. */
type Timed = Interval & { id: string; parentId: string | null; roomId: string }

/** The meeting with everything above and below it: the meetings that may share its hold. */
function family(id: string, look: Lookup): MeetingPlan[] {
  const { meetings, tree } = look.prepared
  const root = tree.ancestorsOf(id).at(-1) ?? id
  const found = new Map<string, MeetingPlan>()
  const take = (meetingId: string): void => {
    const meeting = meetings.get(meetingId)
    if (!meeting || found.has(meetingId)) return
    found.set(meetingId, meeting)
    for (const child of look.childrenOf(meetingId)) take(child.id)
  }
  take(root)
  return [...found.values()]
}

/** True when a meeting above or below is in the same room, so that they may share a hold. */
function sharesRoom(meeting: Timed, look: Lookup, view: Prepared): boolean {
  if (meeting.parentId === null && look.childrenOf(meeting.id).length === 0) return false
  return family(meeting.id, look).some(
    (other) =>
      roomIdsOf(other).includes(meeting.roomId) && view.tree.related(other.id, meeting.id) && other.id !== meeting.id,
  )
}

/**
 * The claims of the meeting's family on its room, with the meeting at its new place; null = the meeting has a claim of
 * its own.
 */
function familyClaims(meeting: Timed, look: Lookup, view: Prepared): { claims: Claim[]; ids: Set<string> } | null {
  if (!sharesRoom(meeting, look, view)) return null
  const room = view.rooms.get(meeting.roomId)
  const all = family(meeting.id, look)
    .map((relative) => view.meetings.get(relative.id) ?? relative)
    .sort((x, y) => (view.order.get(x.id) ?? 0) - (view.order.get(y.id) ?? 0))
  const holds = roomHolds(all, room ? [room] : [], view.peopleOf).filter((hold) => hold.roomId === meeting.roomId)
  return { claims: holds.map((hold) => claimOf(hold, view)), ids: new Set(all.map(({ id }) => id)) }
}

const holds = (claim: Claim, id: string): boolean => claim.members.some((member) => member.id === id)

/** Conflicts of the meeting in one room. `view`: the plan with the meeting at its new place. */
export function roomSide(meeting: Timed, look: Lookup, view: Prepared): Finding[] {
  const room = view.rooms.get(meeting.roomId)
  const line = look.roomLine(meeting.roomId)
  const kin = familyClaims(meeting, look, view)
  const { id, from, to, roomId } = meeting
  const alone: Claim = {
    roomId,
    from: from - (room?.setUpMinutes ?? 0),
    to: to + (room?.clearAwayMinutes ?? 0),
    members: [{ id, from, to }],
    outsideTitle: null,
    tentative: false,
  }
  const ownClaim = kin?.claims.find((claim) => holds(claim, id)) ?? alone
  const found: Finding[] = []
  const against = (other: Claim): void => {
    if (other !== ownClaim && other.from < ownClaim.to && ownClaim.from < other.to)
      found.push(clash(ownClaim, other, view))
  }
  if (line) {
    const end = firstFrom((at) => line.from[at] as number, 0, line.from.length, ownClaim.to)
    for (let at = end - 1; at >= 0 && (line.reach[at] as number) > ownClaim.from; at -= 1) {
      const other = line.claims[at] as Claim
      const own = other.outsideTitle === null
      if (!own || !other.members.some((member) => member.id === id || kin?.ids.has(member.id))) against(other)
    }
  }
  for (const other of kin?.claims ?? []) against(other)
  if (ownClaim.members.length > 1) found.push(...insideClaim(ownClaim, view))
  return found.filter((finding) => finding.a === id || finding.b === id)
}
