import type { LiveLink } from "@/lib/core/accounts/schema/live-links"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"

/** With `ids`, only these are asked for, also where their event is archived. */
export type LinksInput = { readonly actor: Actor; readonly now: Date; readonly ids?: string[] }

/** `renew`: each gets a successor with another address. */
export type LinkEnding = { readonly actor: Actor; readonly now: Date; readonly renew: boolean }

/** The links of one noun. The caller writes the audit rows and tells the holders. */
export type LinkSource = {
  /** Those that work, and whose addresses the actor may know. */
  readonly list: (tx: Tx, input: LinksInput) => Promise<LiveLink[]>
  readonly end: (tx: Tx, ids: string[], ending: LinkEnding) => Promise<void>
}

/** What a noun says about the standing links of holders for whom they open something of its own. */
export type GuardedHolders = {
  /** Their links open something that the actor may not read. */
  readonly closedPersons?: Prisma.PersonWhereInput
  readonly closedUnits?: Prisma.UnitWhereInput
  /** The actor looks after their links, also without running the directory. */
  readonly ownPersons?: Prisma.PersonWhereInput
}

export type LinkGuard = (tx: Tx, actor: Actor) => Promise<GuardedHolders>
