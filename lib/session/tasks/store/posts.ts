import type { Absence, Occasion } from "@/lib/core/contracts/change"
import { neededAt, type Passing, preferring, type Role, staffAmong } from "@/lib/core/contracts/roles"
import type { Worded } from "@/lib/kernel/worded"

/** The people who answer for a task, an area or a plan. */
type Posts = { readonly ownerId: string | null; readonly backupId: string | null; readonly leaderId?: string | null }
const POSTS = ["owner", "backup", "leader"] as const
export type Post = (typeof POSTS)[number]

/** What a key of `postsHeld` names: the post, and the row. */
export function postOfKey(key: string): { post: string; id: string } {
  const [post = "", id = ""] = key.split(" ")
  return { post, id }
}

/**
 * The posts of one row that the absent person holds. The owner's goes to the backup, or else to those `near`; a backup is named
 * only on request; a leading official is followed by somebody with a rank. Each memo is the backup as it was.
 */
export function postsHeld(
  { person, covers, others, substitute }: Absence,
  row: Posts & { readonly id: string },
  { when, name, near = [] }: { when: Occasion; name: (post: Post) => Worded; near?: readonly (string | null)[] },
): Role[] {
  const posts = POSTS.filter((post) => row[`${post}Id`] === person.id)
  if (posts.length === 0 || !covers(when)) return []
  const people = others(when)
  const staff = preferring(staffAmong(people, person), [row.backupId, ...near]).filter(({ id }) => id !== row.ownerId)
  const leaders = people.filter((other) => other.rank !== null || other === substitute)
  const offers = {
    owner: { successors: staff },
    backup: { successors: staff, empty: "usual" },
    leader: { successors: leaders, empty: "allowed" },
  } as const
  const further = people.filter(({ id }) => id !== row.ownerId)
  const shared = { ...neededAt(when), memo: row.backupId, further }
  return posts.map((post) => ({ key: `${post} ${row.id}`, name: name(post), ...shared, ...offers[post] }))
}

/** The posts after one has passed on; null when `from` does not hold it. A backup who had taken over is the backup again. */
export function postsPassed<Row extends Posts>(row: Row, { key, from, to, back, memo }: Passing): Row | null {
  const post = POSTS.find((name) => name === postOfKey(key).post)
  if (!post || row[`${post}Id`] !== (from?.id ?? null)) return null
  const next = { ...row, [`${post}Id`]: to?.id ?? null }
  const backupId = back && post === "owner" && from && memo === from.id ? (next.backupId ?? from.id) : next.backupId
  return { ...next, backupId: backupId === next.ownerId ? null : backupId }
}
