import type { StepRules } from "@/lib/core/undo-steps/schema/rows"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"

export const DIRECTORY_STEPS: StepRules = {
  area: "directory",
  namedBy: ["directory.member_import", "directory.people_import", "directory.member_end", "directory"],
  except: ["HealthRemark", "HealthReader"],
}

/** One change of the directory: one transaction, and one step of the office's history. */
export const inDirectory = <O extends Outcome<unknown>>(
  actor: Actor,
  work: (tx: Tx) => Promise<O>,
  rules: StepRules = DIRECTORY_STEPS,
): Promise<O> =>
  inTransaction(async (tx) => {
    await keepStep(tx, actor, rules)
    return work(tx)
  })
