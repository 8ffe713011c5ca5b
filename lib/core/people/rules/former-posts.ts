import type { FormerPosts } from "../schema/former-posts"

export type Post = { readonly unit: string; readonly post: string }
export type PostHistory = Post & { readonly formerPosts: FormerPosts }

/** The list of an event or a body at a past instant. */
export type PastList = { readonly listId: string; readonly at: Date }

/** A change counts from now on, a correction also for the past, and an undo takes the last change back. */
export type DetailsEdit = "change" | "correction" | "undo"

const isSamePost = (a: Post, b: Post): boolean => a.unit === b.unit && a.post === b.post

/** The unit and post that a past list shows. */
export function postOn(person: PostHistory, { listId, at }: PastList): Post {
  const former = person.formerPosts.find(
    ({ until, listIds }) => Date.parse(until) >= at.getTime() && (listIds?.includes(listId) ?? true),
  )
  const { unit, post } = former ?? person
  return { unit, post }
}

function formerAfter(person: PostHistory, wanted: Post, edit: DetailsEdit, now: Date): FormerPosts {
  const { unit, post, formerPosts } = person
  if (isSamePost(person, wanted)) return formerPosts
  if (edit === "correction")
    return formerPosts.map((former) => ({
      ...former,
      unit: former.unit === unit ? wanted.unit : former.unit,
      post: former.post === post ? wanted.post : former.post,
    }))
  const last = formerPosts.at(-1)
  if (edit === "undo" && last && !last.listIds && isSamePost(last, wanted)) return formerPosts.slice(0, -1)
  return [...formerPosts, { unit, post, until: now.toISOString() }]
}

/**
 * The person with another unit or post. An edit on a `past` list changes that list and no other of the past. It changes the
 * present too, unless the person has moved on since.
 */
export function withPost(
  person: PostHistory,
  given: Partial<Post>,
  edit: DetailsEdit,
  now: Date,
  past: PastList | null,
): PostHistory {
  const shown = past ? postOn(person, past) : person
  const wanted = { unit: given.unit ?? shown.unit, post: given.post ?? shown.post }
  if (isSamePost(shown, wanted)) return person
  const next = isSamePost(shown, person) ? { ...wanted, formerPosts: formerAfter(person, wanted, edit, now) } : person
  if (!past) return next
  const others = next.formerPosts.filter(({ listIds }) => listIds?.length !== 1 || listIds[0] !== past.listId)
  const isShown = isSamePost(postOn({ ...next, formerPosts: others }, past), wanted)
  const own = isShown ? [] : [{ ...wanted, until: now.toISOString(), listIds: [past.listId] }]
  return { ...next, formerPosts: [...own, ...others] }
}

/** The entries to put before those of the kept record, so that the past lists of a merged record stay as they are. */
export function mergedPosts(kept: PostHistory, gone: PostHistory, listIds: string[], now: Date): FormerPosts {
  const isAlike = isSamePost(kept, gone) && kept.formerPosts.length + gone.formerPosts.length === 0
  if (isAlike || listIds.length === 0) return []
  const all: FormerPosts = [...gone.formerPosts, { unit: gone.unit, post: gone.post, until: now.toISOString() }]
  return all.map((former) => ({ ...former, listIds: former.listIds ?? listIds }))
}
