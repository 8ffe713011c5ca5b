import { inOrderOfRank } from "@/lib/core/rank/rules/order"
import { dutyOfLeader } from "@/lib/core/rank/rules/presiding"
import type { Leader } from "@/lib/core/rank/schema"
import type { BodyKind, BodyMemberRow, MemberPlace } from "../schema/body"

/** Whether the leaders of a body are those of the office. */
export const isLedByOffice = (kind: BodyKind): boolean => kind === "standing" || kind === "chairpersons"

/**
 * The members as a meeting of their body takes them: in the order of rank, and each leader of the office with a rank and a role. A
 * congress is left as it is, because its presidium ranks the Party committee and the government too.
 */
export function rankedMembers(
  members: readonly BodyMemberRow[],
  kind: BodyKind,
  leaders: readonly Leader[],
): BodyMemberRow[] {
  if (kind === "congress") return [...members]
  const leaderIds = leaders.map(({ personId }) => personId)
  let lastRank = Math.max(0, ...members.map(({ rank }) => rank ?? 0))
  return inOrderOfRank(members, leaderIds, ({ personId, rank }) => ({ personId, inBody: rank })).map((member) => {
    const leader = leaders.find(({ personId }) => personId === member.personId)
    if (!leader) return member
    return {
      ...member,
      rank: member.rank ?? ++lastRank,
      role: member.role || dutyOfLeader(leader, isLedByOffice(kind)),
    }
  })
}

/** A member's delegation in the congress says nothing at another meeting. A work group, or a committee's own group, stays. */
export const withoutDelegation = <Member extends Partial<MemberPlace>>(member: Member, isSmall: boolean): Member =>
  member.category !== "STAFF" && (isSmall || member.delegation?.endsWith("团")) ? { ...member, delegation: "" } : member
