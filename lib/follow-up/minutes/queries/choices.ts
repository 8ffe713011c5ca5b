import { deadAmong } from "@/lib/core/directory/queries/deaths"
import { countPeriod, readPeriod } from "@/lib/core/office/rules/count-period"
import type { CountStep } from "@/lib/core/office/schema/period"
import { withSearchKeys } from "@/lib/core/people/queries/search-keys"
import { supervisorsFor } from "@/lib/follow-up/follow-up/queries/items"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { decisionContextFor } from "./decision-context"
import type { Answering, MinutesPageData } from "./minutes"

/** `steps`: how its date was counted, if it was given as a period. */
export type ShownDecision = Answering & { readonly steps: readonly CountStep[] }

/** What the forms of the decisions offer, and what shows a decision with its counting. Callers check permissions. */
export async function decisionChoices(actor: Actor, pageData: MinutesPageData) {
  const { speakers, day, written } = pageData
  const decided = written.items.flatMap(({ decisions }) => decisions)
  const [supervisors, dead, context] = await Promise.all([
    supervisorsFor(actor),
    deadAmong(speakers.map(({ id }) => id)),
    decisionContextFor(actor, pageData, db(), decided),
  ])
  const shown = (decision: Answering): ShownDecision => {
    const period = readPeriod(decision.dueWords)
    const counted = period && countPeriod(day, period, context.ownDays)
    return { ...decision, steps: counted?.due === decision.due ? counted.steps : [] }
  }
  return {
    supervisors,
    shown,
    context,
    people: withSearchKeys(speakers),
    deadIds: [...dead],
  }
}
