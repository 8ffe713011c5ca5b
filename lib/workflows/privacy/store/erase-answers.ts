import type { Erased } from "@/lib/kernel/tables/erased"
import type { Tx } from "@/lib/platform/db"
import { rewriteAnswers } from "@/lib/workflows/api/store/idempotency"
import { withoutPerson } from "../rules/without-person"

/** Takes a person out of the answers that the API keeps for repeated requests. Their keys stay, so nothing is done twice. */
export const eraseFromAnswers = (tx: Tx, aliases: readonly Erased[]): Promise<void> =>
  rewriteAnswers(tx, (body) => aliases.reduce((rest, who) => withoutPerson(rest, who), body))
