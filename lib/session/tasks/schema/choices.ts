export const TASK_STATUSES = ["OPEN", "ACCEPTED", "DONE"] as const
/** 会前, 会中, 会后. */
export const TASK_STAGES = ["before", "during", "after"] as const
/** What finishing a task takes. The last three make it an item of the check list. */
export const TASK_PROOFS = ["words", "tick", "number", "photo"] as const
/** The time of a deadline for which only a day is given. */
export const USUAL_DUE_TIME = "18:00"
/** The longest lead time that is not counted in working days: a year. */
export const MOST_LEAD_MINUTES = 366 * 24 * 60
/** Results as files: megabytes of one, their number for a task, and megabytes of all that one person sends by personal link. */
export const TASK_FILE_LIMITS = { limitMb: 8, most: 5, linkMb: 60 } as const
/** What `pictureType` knows, as a file field asks for it. */
export const PICTURE_TYPES = "image/jpeg,image/png,image/webp"
/** Who can be given a task without being on the event's list: an account, a person of the directory, or a new name. */
const UNLISTED_KINDS = ["user", "person", "new"] as const
export type UnlistedOwner = { readonly kind: (typeof UNLISTED_KINDS)[number]; readonly key: string }

/** What forms send in place of a participation id. `key` is an id, or the new name. */
export const unlistedId = (kind: UnlistedOwner["kind"], key: string): string => `${kind}:${key}`

/** Null for a participation id. */
export function parseUnlistedId(id: string): UnlistedOwner | null {
  const kind = UNLISTED_KINDS.find((name) => id.startsWith(`${name}:`))
  return kind ? { kind, key: id.slice(kind.length + 1) } : null
}
