/** What a person had heard of one fact when it changed. Its `part` decides what the value means. Null: nothing. */
export type HeardValue = { readonly part: string; readonly key: string; readonly value: unknown }

/** The texts that a clerk can copy. */
export type TextKind = "group" | "staff" | "unit" | "own"

/** What else shows people the plan: a personal slip, which has their seats, or a letter or picture for all. */
export type PaperKind = "slip" | "general"

/** A stored value whose change has not been passed on. `unsure`: its message may have arrived although nobody copied it. */
export type HeardRow = HeardValue & {
  readonly round: string
  readonly copiedFor: readonly (TextKind | PaperKind | "unsure")[]
}

/** A message that waits for a person, by hand or in the outbox. */
export type WaitingMessage = { readonly participationId: string; readonly round: string }

/** What the publishing of a plan, and words that come with a late change, have in place of a noun. */
export const PLAN_PART = "plan"
export const REMARK_PART = "remark"
/** The meetings that staff hear of without attending. The key is a meeting's id, and the value the number of a version. */
export const STAFF_PART = "staff"

/** The key of what a notice opens with: being invited, and for a small meeting also its time, place and agenda. */
export const INVITATION = "invitation"
/** The key of the part of a first notice that a group's text leaves out and its reader must know, such as chairing a meeting. */
export const FIRST_ROLES = "roles"

/** Identifies a fact among all of a person's. */
export const factId = ({ part, key }: Pick<HeardValue, "part" | "key">): string => `${part} ${key}`
