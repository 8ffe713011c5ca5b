import { deadAmong } from "@/lib/core/directory/queries/deaths"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { countPeriod, readPeriod } from "@/lib/core/office/rules/count-period"
import type { CountStep } from "@/lib/core/office/schema/period"
import { withSearchKeys } from "@/lib/core/people/queries/search-keys"
import { searchableUnits } from "@/lib/core/people/queries/unit-names"
import { supervisorsFor } from "@/lib/follow-up/follow-up/queries/items"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import type { Answering, MinutesPageData } from "./minutes"

/** So many units are proposed. Any other can be typed. */
const UNITS = 500

/** `steps`: how its date was counted, if it was given as a period. */
export type ShownDecision = Answering & { readonly steps: readonly CountStep[] }

/** What the forms of the decisions offer, and what shows a decision with its counting. Callers check permissions. */
export async function decisionChoices(actor: Actor, { speakers, day }: MinutesPageData) {
  const [supervisors, units, dead, { ownDays }] = await Promise.all([
    supervisorsFor(actor),
    db().unit.findMany({ select: { name: true }, orderBy: { name: "asc" }, take: UNITS }),
    deadAmong(speakers.map(({ id }) => id)),
    officeSettingsOf(),
  ])
  const shown = (decision: Answering): ShownDecision => {
    const period = readPeriod(decision.dueWords)
    const counted = period && countPeriod(day, period, ownDays)
    return { ...decision, steps: counted?.due === decision.due ? counted.steps : [] }
  }
  return {
    supervisors,
    shown,
    units: await searchableUnits(units.map(({ name }) => name)),
    people: withSearchKeys(speakers),
    deadIds: [...dead],
  }
}
