import type { Actor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"

/**
 * Brings a noun's rows in order in an event that was copied for another time. `absentIds`: the participations that stayed away last
 * time. Returns the titles of the meetings that it has arranged anew.
 */
export type AfterCopy = (
  tx: Tx,
  actor: Actor,
  eventId: string,
  absentIds: ReadonlySet<string>,
) => Promise<Outcome<string[]>>
