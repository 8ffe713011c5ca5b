import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { carRuleOf } from "../queries/rule"
import type { CarRule } from "../schema/fleet"

/** All who change requests, trips or holds of the fleet take turns, so that numbers have no gaps and a refusal can name the holder. */
export async function lockCars(tx: Tx): Promise<void> {
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('cars'))`
}

/** Runs `work` in one transaction with the cars locked. Refuses not_allowed. */
export const withCars = <T>(
  actor: Actor,
  may: (actor: Actor, rule: CarRule) => boolean,
  work: (tx: Tx, rule: CarRule) => Promise<Outcome<T>>,
): Promise<Outcome<T>> =>
  inTransaction<Outcome<T>>(async (tx) => {
    await lockCars(tx)
    const rule = await carRuleOf(tx)
    return may(actor, rule) ? work(tx, rule) : refuse({ code: "not_allowed" })
  })
