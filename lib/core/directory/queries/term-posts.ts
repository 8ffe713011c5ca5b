import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { type Post, postOn } from "@/lib/core/people/rules/former-posts"
import { formerPosts } from "@/lib/core/people/schema/former-posts"
import { instantOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"

/** What a query selects of a member's person for `loadMemberDetails`. */
export const MEMBER_DETAILS = { select: { name: true, unit: true, post: true, formerPosts: true } } as const

type Details = Post & { readonly name: string }
type Member = {
  readonly bodyId: string
  readonly untilDay: string | null
  readonly person: Details & { readonly formerPosts: unknown }
}

const hasFormerPosts = ({ person }: Member): boolean =>
  Array.isArray(person.formerPosts) && person.formerPosts.length > 0

/** Gives each of these members their name, with the unit and post that they had when their membership or the body's term ended. */
export async function loadMemberDetails(tx: Tx, members: readonly Member[]): Promise<(member: Member) => Details> {
  const present = ({ person: { name, unit, post } }: Member): Details => ({ name, unit, post })
  if (!members.some(hasFormerPosts)) return present
  const { zone } = await officeSettingsOf(tx)
  const ended = await tx.body.findMany({ where: { archivedAt: { not: null } }, select: { id: true, archivedAt: true } })
  return (member) => {
    const { bodyId, untilDay, person } = member
    // The last day counts from its start: the new post is often entered on that day.
    const left = untilDay === null ? null : instantOf(untilDay, "00:00", zone)
    const archived = ended.find(({ id }) => id === bodyId)?.archivedAt
    const at = archived && (!left || archived < left) ? archived : left
    if (!at) return present(member)
    const history = { ...person, formerPosts: formerPosts.parse(person.formerPosts) }
    return { name: person.name, ...postOn(history, { listId: bodyId, at }) }
  }
}
