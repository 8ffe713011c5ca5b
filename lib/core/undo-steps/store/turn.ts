import type { Writing } from "@/lib/core/contracts/change"
import type { Membership } from "@/lib/core/events/schema"
import type { UserActor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import type { Zone } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import type { RemovedRows } from "../schema/removed"
import type { RowChange, StepRules } from "../schema/rows"

/** A stored step. `removed`: what has to come back when it is turned. */
export type StoredStep = {
  id: bigint
  eventId: string
  planId: string
  touched: string[]
  data: unknown
  removed: RemovedRows
  at: Date
  undoneAt: Date | null
}

/**
 * Takes a step back, or makes it again, by the stores that made it. It hands `step.removed` to `restoreRows` once it has checked
 * that they may come back. Its value goes to the page.
 */
export type Turn = (tx: Tx, actor: UserActor, step: StoredStep, redo: boolean, zone: Zone) => Promise<Outcome<object>>

/** Holds rows that have come back to the rules that no constraint knows, and deletes those that break one. */
export type AfterRestore = (tx: Tx, restored: RemovedRows) => Promise<void>

/** How the steps that a noun keeps with `keepStep` are taken back and made again. */
export type RowSteps = {
  readonly rules: StepRules
  /** Whether they belong to an event or to the office. */
  readonly of: "event" | "office"
  /** The undo of its import deletes no record, and `turn` says what it does instead. */
  readonly keepsImported?: true
  /** Who may see and turn steps: those of everybody, only their own, or none. In the office `membership` is null. */
  readonly reach: (actor: UserActor, membership: Membership, tx: Tx) => Reach | Promise<Reach>
  /**
   * Takes the noun's lock, calls `reverse` once, holds the result to the rules that no constraint knows, and tells those whom it concerns.
   * `reverse` returns what it has changed, and `made` are the changes that it takes back. A refusal rolls all back.
   * The step's event is locked. In the office, `event` is its container and only the step is locked.
   */
  readonly turn: (
    turning: Writing<UserActor>,
    reverse: Reverse,
    made: readonly RowChange[],
    origin: StepOrigin,
  ) => Promise<Outcome<unknown>>
}
/** Takes the step's changes back, or those that the noun gives in their place. */
export type Reverse = (changes?: readonly RowChange[]) => Promise<Outcome<RowChange[]>>
/** Who made a step and when, the action that names it, and the ids of its entries in the audit log. */
export type StepOrigin = {
  readonly byId: string
  readonly at: Date
  readonly action: string
  readonly entries: readonly number[]
}
/** shown: they see everybody's steps, and turn their own. */
export type Reach = "all" | "shown" | "own" | "none"
