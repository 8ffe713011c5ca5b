import type { Category } from "@/lib/core/people/schema"
import type { MemberPlace } from "../schema/body"

type Member = MemberPlace & { personId: string }

/** How an event has taken a body: in one category or each in their own, and whether it is a meeting of that body. */
export type Taking = { category: Category | null; ownBody: boolean }

/** What a member is on the list of an event that has taken the body. */
export const placeInEvent = ({ personId, role, rank, category, delegation }: Member, taking: Taking): Member => ({
  personId,
  role,
  rank: taking.ownBody ? rank : null,
  category: taking.category ?? category,
  delegation,
})

/** `join`: a new member is not on the list. `leave`: somebody on the list is no member any more. `change`: their place differs. */
export type Offer = { kind: "join" | "leave" | "change"; member: Member; before: MemberPlace | null }

const samePlace = (a: MemberPlace, b: MemberPlace): boolean =>
  a.role === b.role && a.rank === b.rank && a.category === b.category && a.delegation === b.delegation

/**
 * How a body's members differ from those whom the event last took or declined. `listed`: the persons on its list. `elsewhere`:
 * those who are members of another body that it has taken, and so stay.
 */
export function offersOf(
  members: readonly Member[],
  known: readonly Member[],
  { listed, elsewhere, taking }: { listed: ReadonlySet<string>; elsewhere: ReadonlySet<string>; taking: Taking },
): Offer[] {
  const knownOf = new Map(known.map((member) => [member.personId, member]))
  const memberIds = new Set(members.map(({ personId }) => personId))
  const leaving = known.filter(
    ({ personId }) => !memberIds.has(personId) && listed.has(personId) && !elsewhere.has(personId),
  )
  const offers = leaving.map((member): Offer => ({ kind: "leave", member, before: null }))
  for (const member of members) {
    const before = knownOf.get(member.personId)
    if (!before && !listed.has(member.personId)) offers.push({ kind: "join", member, before: null })
    else if (
      before &&
      listed.has(member.personId) &&
      !samePlace(placeInEvent(before, taking), placeInEvent(member, taking))
    )
      offers.push({ kind: "change", member, before })
  }
  return offers
}
