import { hasHadDue } from "@/lib/follow-up/follow-up/rules/corrections"
import { type Item, isStillOpen } from "@/lib/follow-up/follow-up/schema/item"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { shortDecision } from "../rules/gaps"
import { saysDecision } from "../rules/paper"
import { type DecisionReading, readDecision } from "../rules/read-decision"
import { namesUnit } from "../rules/unit-forms"
import { decisionContextFor } from "./decision-context"
import { itemsOfDecisions } from "./decision-items"
import type { MinutesPageData } from "./minutes"

/** `unit` and `due`: what the minutes say and the item does not, or "". `lacking`: the units of the sentence that no item has. */
export type ItemBehind = Readonly<Record<"itemId" | "text" | "supervisor" | "unit" | "due", string>> & {
  readonly lacking: readonly string[]
}

/** The units that a sentence gives a part and its items do not. A supervisor may have entered them under other names, so they are counted. */
function lackingIn({ helpers, each, unknown }: DecisionReading, items: readonly Item[]): string[] {
  const entered = new Set(items.flatMap((item) => [item.unit, ...item.helpers.map(({ name }) => name)]))
  const named = new Set([...(each.length > 0 ? each : [items[0]?.unit ?? ""]), ...helpers, ...unknown])
  return entered.size < named.size ? [...named].filter((name) => !entered.has(name)) : []
}

/** The open items that lack a unit of their decision, or that a correction has left with another unit or deadline, for their supervisors to change. */
export async function itemsBehind(actor: Actor, pageData: MinutesPageData): Promise<ItemBehind[]> {
  const { written, issued, stage } = pageData
  if (stage !== "issued") return []
  const decisions = written.items.flatMap((item) => item.decisions)
  const followed = await itemsOfDecisions(db(), decisions)
  const context = await decisionContextFor(actor, pageData, db(), decisions)
  return followed.flatMap(({ item, decision }) => {
    if (!isStillOpen(item.state)) return []
    const reading = readDecision(decision.text, context)
    const isChanged = !!issued && !saysDecision(issued, decision)
    const isMeant = [decision.unit, ...reading.each].some((name) => namesUnit(name, item.unit))
    const unit = isChanged && !isMeant ? decision.unit : ""
    const due = isChanged && !hasHadDue(item, decision.due) ? decision.due : ""
    const own = followed.filter((other) => other.decision === decision).map((other) => other.item)
    const lacking = item === own.find(({ state }) => isStillOpen(state)) ? lackingIn(reading, own) : []
    const text = shortDecision(decision.text)
    return unit || due || lacking.length > 0
      ? { itemId: item.id, text, supervisor: item.supervisor, unit, due, lacking }
      : []
  })
}
