import { z } from "zod"
import type { Worded } from "./worded"

/** The `<meta>` in which a page names the revision that it shows. */
export const REVISION_META = "huiwu-revision"
/** How many of its own saves a browser tab remembers. */
export const OWN_SAVES = 200

const revision = z.number().int().min(0)

/** What a form sends beside its input. A revision is the id of an entry of the audit log. */
export const editingInput = z.object({
  /** The newest revision that the form knows of. A button has none, and is never held up. */
  revision: revision.nullable(),
  /** The first and the last revision of each save from the same tab. */
  own: z.array(z.tuple([revision, revision])).max(OWN_SAVES),
  /** The user has seen what others changed up to `revision`, and wants to replace it. */
  overwrites: z.boolean().optional(),
  /** The `digest` of the consequences that the user has agreed to. */
  agreed: z.string().max(64).optional(),
})
export type Editing = z.output<typeof editingInput>

/** What a value is in the input of an action. */
export type Plain = string | number | boolean

/** A field that somebody has changed since the form was opened, and that the form would change again. */
export type Clash = {
  readonly label: Worded
  readonly by: Worded
  /** ISO instant. */
  readonly at: string
  /** Null for what the audit log does not keep, such as a home address. */
  readonly values: { readonly was: Worded | null; readonly theirs: Worded; readonly mine: Worded | null } | null
  /** The user has left the field as the form showed it. */
  readonly isUntouched: boolean
  /** The field and its two values as they are stored. Null also for a list. */
  readonly stored: { readonly name: string; readonly theirs: Plain; readonly mine: Plain } | null
}

/** Why a save was held up. Sent again with this `revision`, it overwrites. */
type Overwrite = { readonly title: string; readonly revision: number; readonly clashes: readonly Clash[] }

/** What else a change does. Sent again with this `digest` as `agreed`, it is done. */
export type Consequences = {
  readonly digest: string
  /** What the user confirms. follows: the lines are done along with the change. remains: they say what it leaves as it is. */
  readonly kind: "follows" | "remains" | "undo" | "redo"
  readonly parts: readonly { readonly title: Worded; readonly lines: readonly Worded[] }[]
}

/** What the user is asked before a save goes through. */
export type Question = { readonly overwrite: Overwrite } | { readonly consequences: Consequences }

/** What an outcome also carries when its action was sent with `Editing`. */
export type Edited = { readonly wrote?: [number, number]; readonly question?: Question }

const isTree = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype

/** The input with the colleague's value in the field of this name, at any depth. Null when no field holds the user's value. */
function replaced(input: unknown, stored: NonNullable<Clash["stored"]>): Record<string, unknown> | null {
  if (!isTree(input)) return null
  const typed = input[stored.name]
  if (typeof typed === "string" && typed.trim() === String(stored.mine))
    return { ...input, [stored.name]: String(stored.theirs) }
  if (typed === stored.mine && typeof typed === typeof stored.theirs) return { ...input, [stored.name]: stored.theirs }
  for (const [name, inner] of Object.entries(input)) {
    const changed = replaced(inner, stored)
    if (changed) return { ...input, [name]: changed }
  }
  return null
}

/** The input with the colleague's values where the two clash, and the user's own elsewhere. Null when that cannot be worked out. */
export function withTheirs<I>(input: I, clashes: readonly Clash[]): I | null {
  let merged: unknown = input
  for (const { stored } of clashes) merged = stored && replaced(merged, stored)
  return merged as I | null
}
