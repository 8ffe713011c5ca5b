import { type KeepRules, keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { PRIVATE_REQUESTS } from "../queries/reader"
import { carRuleOf } from "../queries/rule"
import type { CarRule } from "../schema/fleet"

export const CAR_STEPS: KeepRules = {
  area: "cars",
  namedBy: [
    "car_register.import",
    "car_request.make",
    "car_request.change",
    "car_request.cancel",
    "place.save",
    "fleet.outage",
    "car_request",
    "trip",
    "fleet",
    "place",
  ],
  hidesTitle: async (tx, id) => (await tx.carRequest.count({ where: { id, AND: PRIVATE_REQUESTS } })) > 0,
  except: ["HealthRemark"],
  spared: { CarRequest: ["keptLeaveKeys", "warnedMoves"] },
}

/** All who change requests, trips or holds of the fleet take turns, so that numbers have no gaps and a refusal can name the holder. */
export async function lockCars(tx: Tx): Promise<void> {
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('cars'))`
}

/** Runs `work` in one transaction with the cars locked. What a user changes there is one step. Refuses not_allowed. */
export const withCars = <T>(
  actor: Actor,
  may: (actor: Actor, rule: CarRule) => boolean,
  work: (tx: Tx, rule: CarRule) => Promise<Outcome<T>>,
  steps: KeepRules = CAR_STEPS,
): Promise<Outcome<T>> =>
  inTransaction<Outcome<T>>(async (tx) => {
    await lockCars(tx)
    const rule = await carRuleOf(tx)
    if (!may(actor, rule)) return refuse({ code: "not_allowed" })
    await keepStep(tx, actor, steps)
    return work(tx, rule)
  })
