import type { UserActor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import type { Zone } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import type { RemovedRows } from "../schema/removed"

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
